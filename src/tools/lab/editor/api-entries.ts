// The API in words, for completion and the API tab. `../api.d.ts` has its types.

export const API = [
  { name: "node.id", type: ": string", en: 'This node\'s name, such as "n1".', zh: '本节点的名称，例如 "n1"。' },
  { name: "node.ids", type: ": string[]", en: "All nodes, in order. Checks use clusters of different sizes.", zh: "按顺序排列的所有节点。各项检查会使用不同规模的集群。" },
  { name: "node.peers", type: ": string[]", en: "All nodes except this one.", zh: "除本节点外的所有节点。" },
  {
    name: "node.on",
    type: "(type: string, handler: ({ src, body }) => void)",
    en: "Handles the messages of one type, from clients and nodes. The handler may be async; other handlers run while it awaits.",
    zh: "处理来自客户端或节点的某类消息。处理函数可以是 async 的；它等待期间，其他处理函数会运行。",
  },
  { name: "node.send", type: "(dest: string, body: { type })", en: "Sends JSON to a node, which may be this one. Send a Set or a Map as an array.", zh: "向某个节点（可以是自己）发送 JSON。Set 和 Map 须先转成数组。" },
  { name: "node.reply", type: "(message, body: { type })", en: "Responds to a client's request or a node's RPC. It copies the request's body.msg_id, which the sender numbered, to in_reply_to.", zh: "响应客户端的请求或节点的 RPC。它会把请求的 body.msg_id（由发送方分配）复制到 in_reply_to。" },
  {
    name: "node.rpc",
    type: "(dest: string, body: { type }, timeoutMs = 100): Promise<body | null>",
    en: "Sends once, and resolves to the body of the reply, or to null after the timeout. It never rejects.",
    zh: "发送一次，结果为响应的 body；超时则为 null。它从不 reject。",
  },
  { name: "node.sleep", type: "(ms: number): Promise<void>", en: "Waits in virtual time.", zh: "等待一段虚拟时间。" },
  { name: "node.append", type: "(record: JSON)", en: "Appends a record to the disk. A crash can lose it until a sync completes.", zh: "向磁盘追加一条记录。sync 完成之前，崩溃可能使它丢失。" },
  {
    name: "node.rewrite",
    type: "(records: JSON[])",
    en: "Replaces all records on the disk atomically. A crash can restore the old ones until a sync completes.",
    zh: "原子地替换磁盘上的全部记录。sync 完成之前，崩溃可能使磁盘回到旧的记录。",
  },
  { name: "node.sync", type: "(): Promise<void>", en: "Resolves when every record so far is durable, like fsync.", zh: "在此前的所有记录都已持久化后完成，相当于 fsync。" },
  {
    name: "node.records",
    type: ": JSON[]",
    en: "The records on the disk when this node started. After a crash, the program runs again from its first line.",
    zh: "本节点启动时磁盘上的记录。崩溃之后，程序从第一行重新运行。",
  },
  {
    name: "node.show",
    type: "(view: () => object, figure?)",
    en: "Draws the object's fields after every step: role and term on the node, and other values, arrays, Sets and Maps in tables. An array named log holds the term of each entry, and its first commit entries are drawn as committed. A figure such as { cards: { count: 'number' } } draws those fields inside the nodes instead.",
    zh: "每一步之后绘制该对象的字段：role 和 term 显示在节点上，其他值、数组、Set 和 Map 显示在表格中。名为 log 的数组存放各条目的任期，其中前 commit 个条目会显示为已提交。传入 { cards: { count: 'number' } } 这样的 figure，则把这些字段画在节点内部。",
  },
  { name: "setTimeout", type: "(callback, ms: number): number", en: "Calls the function once, in virtual time.", zh: "在一段虚拟时间后调用该函数一次。" },
  { name: "setInterval", type: "(callback, ms: number): number", en: "Calls the function repeatedly.", zh: "反复调用该函数。" },
  { name: "clearTimeout", type: "(id: number)", en: "Cancels a timer. So does clearInterval.", zh: "取消定时器。clearInterval 的作用相同。" },
  { name: "Date.now", type: "(): number", en: "The virtual milliseconds since this node last started.", zh: "本节点最近一次启动以来的虚拟毫秒数。" },
  { name: "Math.random", type: "(): number", en: "Follows from the run's seed, so a run repeats exactly.", zh: "由运行的种子决定，因此运行可以精确重现。" },
  { name: "structuredClone", type: "(value)", en: "Makes a deep copy, including Maps and Sets.", zh: "深拷贝一个值，支持 Map 和 Set。" },
  { name: "console.log", type: "(...values)", en: "Becomes the sentence of the current step.", zh: "输出的内容会成为当前步骤的解说。" },
];
