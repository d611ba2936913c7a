// The common lines of a script, each as an example and its meaning. The editor completes them.

import { say } from "../analysis/page.ts";

export const cheatSheet = (): [string, string][] => [
  ["protocol raft", say("Names the protocol. “scenario raft/calm” starts from a built-in scenario instead.", "指定协议。也可以用“scenario raft/calm”从内置场景开始。")],
  ["nodes 3", say("Sets the size of the cluster.", "设置集群大小。")],
  ["break vote_twice", say("Breaks a rule on purpose.", "故意破坏一条规则。")],
  ["c1 put a 1", say("Sends a command from a client.", "由客户端发送命令。")],
  ["wait 500ms", say("Lets virtual time pass.", "等待一段虚拟时间。")],
  ["wait until any node leads", say("Runs until a condition holds.", "运行到条件成立为止。")],
  ["crash n1", say("Applies a fault. Others are restart, pause, partition and heal.", "注入故障。其他动作有 restart、pause、partition 和 heal。")],
  ["hold accept from n4", say("Holds such messages until a release.", "扣留此类消息，直到 release。")],
  ["when n1 leads: crash n1", say("Waits until a condition holds, and then acts.", "等到条件成立，然后执行动作。")],
  ["expect n1 is down", say("Checks that a condition holds within 5 s. See also “expect now” and “expect never”.", "检查条件是否在 5 秒内成立。另有“expect now”和“expect never”。")],
  [say('say n1 "n1 crashes."', 'say n1 "n1 崩溃了。"'), say("Adds a stop to the figure, with this caption. Any nodes before it are highlighted.", "在图示中添加一个讲解点，显示这段文字，并高亮写在文字前面的节点。")],
  ["show none", say("Chooses the picture's optional parts from the next stop on. Each “show” adds to the earlier ones.", "选择从下一个讲解点起显示哪些可选部件。多条“show”的效果会累加。")],
  ["hide key", say("Leaves a part out of every stop. “hide ?” lists the parts.", "在所有讲解点中隐藏某个部件。“hide ?”会列出全部部件。")],
  ['zone "us-east-1a" n1 n2', say("Draws machines in one box. It goes above the first statement.", "把几台机器画在同一个框中。须写在第一条语句之前。")],
  ['word follower "replica"', say("Replaces a term of the picture with your own. It goes above the first statement.", "把图中的术语换成你自己的说法。须写在第一条语句之前。")],
  ['name n1 "east"', say("Names a machine in the figure. It goes above the first statement.", "为图示中的机器命名。须写在第一条语句之前。")],
  ["figure controls=faults", say("Sets the figure's attributes. It goes above the first statement.", "设置图示的属性。须写在第一条语句之前。")],
];
