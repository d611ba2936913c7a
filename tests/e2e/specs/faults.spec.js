// Every intervention that the page offers, by pointer and by keyboard, in both languages: nodes, connections,
// messages, chaos, and how what was done is taken out again.

import { chooseItem, dragLineBetween, expect, goOn, openMenu, openPage, openRunAgain, openWallMenu, press, stepNow, test } from "../support/lamplight.js";

const words = {
  "en-GB": {
    crash: ["Crash", "n2 crashes."],
    restart: ["Restart", "n2 restarts from its disk."],
    pause: ["Pause", "n2 is paused."],
    resume: ["Resume", "n2 resumes."],
    cutOff: ["Isolate from other nodes", "A partition isolates n2 from the other nodes."],
    heal: ["Heal the network", "The network heals."],
    slowDisk: ["Slow down its disk", "An fsync on n2 now takes 50.0 ms to 100.0 ms."],
    damage: ["Corrupt its log tail", "The tail of n2's on-disk log is corrupted."],
    loseDisk: ["Wipe its disk", "n2 loses its disk."],
    clock: { item: "Adjust its clock …", skew: "Skew (ahead by)", set: "Set the clock", told: "n2's clock is 7.0 ms ahead." },
    command: { item: "Send a command …", field: "Command", send: "Send", told: "c1 is given a command: put a 1" },
    links: { item: "Links …", only: "Only n2 reaches n4", both: "n2 and n4 are connected", more: "More actions for n2 and n4",
      told: "The link from n4 to n2 is cut in that direction only." },
    link: { cut: "Cut from n2 to n4", cutTold: "The link from n2 to n4 is cut in that direction only.", mend: "Restore the link", mended: "The link between n2 and n4 is restored.",
      slow: "Slow down n2 to n4", lossy: "Drop 50% from n2 to n4", rest: "Use the network's settings", told: "The link from n2 to n4 changes", restTold: "The link from n2 to n4 returns to the network's settings." },
    partition: { open: "Partition", choose: "n1 in group 3", cut: "Apply partition", told: "The network is partitioned" },
    palette: { crash: "Crash", restart: "Restart", cutOff: "Isolate", heal: "Heal" },
    message: { hold: ["Hold", "is held"], release: ["Release", "is released"], duplicate: ["Duplicate", "is duplicated"],
      delay: ["Delay by 50.0 ms", "is delayed by 50.0 ms"], drop: ["Drop", "is dropped"], now: "Deliver now" },
    conditions: { open: "Conditions", chaos: "Inject random faults", kinds: "Fault weights", crash: "Crash", wrong: "Enter a number from 0 to 1000.",
      apply: "Apply from this step", begins: "Chaos testing starts.", ends: "Chaos testing stops." },
    deeds: { open: /actions: \d/, out: "Remove" },
  },
  "zh-CN": {
    crash: ["崩溃", "n2 崩溃。"],
    restart: ["重启", "n2 重启，从磁盘恢复状态。"],
    pause: ["暂停进程", "n2 被暂停。"],
    resume: ["恢复运行", "n2 恢复运行。"],
    cutOff: ["与其他节点隔离", "网络分区：n2"],
    heal: ["恢复网络", "网络恢复。"],
    slowDisk: ["让磁盘变慢", "n2 的每次 fsync 现在需要 50.0 ms 到 100.0 ms。"],
    damage: ["损坏日志末尾", "n2 磁盘日志的尾部损坏。"],
    loseDisk: ["清空磁盘", "n2 的磁盘丢失。"],
    clock: { item: "调整时钟……", skew: "偏差（超前）", set: "设置时钟", told: "n2 的时钟快了 7.0 ms。" },
    command: { item: "发送命令……", field: "命令", send: "发送", told: "c1 接到命令：put a 1" },
    links: { item: "链路……", only: "仅 n2 可到达 n4", both: "n2 与 n4 互通", more: "n2 与 n4 的更多操作", told: "n4 到 n2 的链路被单向切断。" },
    link: { cut: "切断 n2 到 n4", cutTold: "n2 到 n4 的链路被单向切断。", mend: "恢复链路", mended: "n2 与 n4 之间的链路恢复。",
      slow: "增大 n2 到 n4 的延迟", lossy: "n2 到 n4 丢包 50%", rest: "使用全局网络设置", told: "n2 到 n4 的链路改变", restTold: "n2 到 n4 的链路恢复为全局网络设置" },
    partition: { open: "分区", choose: "n1 归入第 3 组", cut: "应用分区", told: "网络分区" },
    palette: { crash: "崩溃", restart: "重启", cutOff: "隔离", heal: "恢复" },
    message: { hold: ["扣留", "被扣留"], release: ["放行", "被放行"], duplicate: ["复制一份", "被复制"],
      delay: ["延迟 50.0 ms", "被延迟 50.0 ms"], drop: ["丢弃", "被丢弃"], now: "立即送达" },
    conditions: { open: "环境", chaos: "注入随机故障", kinds: "故障权重", crash: "崩溃", wrong: "请输入 0 到 1000 之间的数字。",
      apply: "从这一步起生效", begins: "混沌测试开始。", ends: "混沌测试结束。" },
    deeds: { open: /操作 \d 次/, out: "移除" },
  },
};

const told = (page) => page.locator(".narration p");
const node = (page, key) => page.locator(`.stage [data-key="${key}"]`);

/** Does it from the node's menu, and reads what the narration says of it. */
async function act(page, [item, sentence], by) {
  await openMenu(page, "n2", by);
  await chooseItem(page, item, by);
  await expect(told(page)).toContainText(sentence);
}

/** Goes on until messages are under way, and names one. */
async function aMessage(page) {
  for (let milestones = 0; milestones < 6; milestones += 1) {
    await goOn(page, 1);
    const flying = page.locator(".message.is-flying");
    if ((await flying.count()) > 0) return flying.first().getAttribute("data-key");
  }
  throw new Error("no message is under way");
}

for (const [locale, say] of Object.entries(words)) {
  for (const by of ["pointer", "key"]) {
    test.describe(`${locale}, by ${by}`, () => {
      test.use({ locale, viewport: { width: 1280, height: 800 } });

      test("a node is paused, crashed, restarted, cut off and healed", { tag: "@journey" }, async ({ page }) => {
        await openPage(page, "./");
        await goOn(page, 1);
        await act(page, say.pause, by);
        await expect(node(page, "n2")).toHaveClass(/is-paused/);
        await act(page, say.resume, by);
        await act(page, say.crash, by);
        await expect(node(page, "n2")).toHaveClass(/is-down/);
        await act(page, say.restart, by);
        await expect(node(page, "n2")).not.toHaveClass(/is-down/);
        await act(page, say.cutOff, by);
        await expect(page.locator(".link.is-cut")).toHaveCount(1);
        await act(page, say.heal, by);
        await expect(page.locator(".link.is-cut")).toHaveCount(0);
      });

      test("disks fail, chaos is switched, and an intervention is removed", async ({ page }) => {
        test.slow();
        await test.step("a disk becomes slow, is damaged and lost, and the node goes down with it", async () => {
          await openPage(page, "./");
          await goOn(page, 2);
          await act(page, say.slowDisk, by);
          await act(page, say.damage, by);
          await expect(node(page, "n2")).toHaveClass(/is-down/);
          await act(page, say.restart, by);
          await act(page, say.loseDisk, by);
          await expect(node(page, "n2")).toHaveClass(/is-down/);
        });

        await test.step("chaos is switched on with rates by kind, and off again", async () => {
          await openRunAgain(page);
          const open = page.getByRole("button", { name: say.conditions.open, exact: true });
          const dialog = page.getByRole("dialog");
          const chaos = dialog.getByRole("checkbox", { name: say.conditions.chaos });
          const apply = dialog.getByRole("button", { name: say.conditions.apply });
          const turn = () => (by === "key" ? chaos.press("Space") : chaos.click());
          await press(open, by);
          await turn();
          await press(dialog.getByText(say.conditions.kinds), by);
          const weight = dialog.getByRole("textbox", { name: say.conditions.crash, exact: true });
          await weight.fill("1001");
          await expect(weight).toHaveAttribute("aria-invalid", "true");
          await expect(dialog.getByText(say.conditions.wrong)).toBeVisible();
          await expect(apply).toBeDisabled();
          await weight.fill("40");
          await press(apply, by);
          await expect(told(page)).toContainText(say.conditions.begins);
          await press(open, by);
          await expect(chaos).toBeChecked();
          await press(dialog.getByText(say.conditions.kinds), by);
          await expect(weight).toHaveValue("40");
          await turn();
          await press(apply, by);
          await expect(told(page)).toContainText(say.conditions.ends);
        });

        await test.step("what was done is listed, and taking it out makes a branch", async () => {
          await openRunAgain(page);
          await goOn(page, 2);
          await act(page, say.crash, by);
          await press(page.getByRole("button", { name: say.deeds.open }), by);
          await press(page.getByRole("dialog").getByRole("button", { name: say.deeds.out, exact: true }), by);
          await expect(node(page, "n2")).not.toHaveClass(/is-down/);
          await expect(page.getByRole("button", { name: say.deeds.open })).toHaveCount(0);
        });
      });

      test("a clock is set, and a client is told what to ask", async ({ page }) => {
        await openPage(page, "./");
        await openMenu(page, "n2", by);
        await chooseItem(page, say.clock.item, by);
        await page.getByRole("textbox", { name: say.clock.skew }).fill("7");
        if (by === "key") await page.keyboard.press("Enter");
        else await page.getByRole("button", { name: say.clock.set }).click();
        await expect(told(page)).toContainText(say.clock.told);
        await openMenu(page, "c1", by);
        await chooseItem(page, say.command.item, by);
        await page.getByRole("textbox", { name: say.command.field }).fill("put a 1");
        if (by === "key") await page.keyboard.press("Enter");
        else await page.getByRole("button", { name: say.command.send, exact: true }).click();
        await expect(told(page)).toContainText(say.command.told);
      });

      test("links and groups are cut and healed", async ({ page }) => {
        test.slow();
        await test.step("one connection is cut in one direction, slowed and made lossy", async () => {
          await openPage(page, "./");
          await goOn(page, 1);
          const links = async () => {
            await openMenu(page, "n2", by);
            await chooseItem(page, say.links.item, by);
          };
          const more = async (item) => {
            await links();
            await press(page.getByRole("button", { name: say.links.more }), by);
            await chooseItem(page, item, by);
          };
          await links();
          await press(page.getByRole("button", { name: say.links.only }), by);
          await expect(told(page)).toContainText(say.links.told);
          await expect(page.locator(".link.is-cut")).toHaveCount(1);
          await press(page.getByRole("button", { name: say.links.both }), by);
          await expect(page.locator(".link.is-cut")).toHaveCount(0);
          await page.keyboard.press("Escape");
          for (const item of [say.link.slow, say.link.lossy, say.link.rest]) {
            const before = await stepNow(page);
            await more(item);
            await expect.poll(() => stepNow(page)).toBe(before + 1);
            await expect(told(page)).toContainText(item === say.link.rest ? say.link.restTold : say.link.told);
          }
          await more(say.link.cut);
          await expect(told(page)).toContainText(say.link.cutTold);
          await more(say.link.mend);
          await expect(told(page)).toContainText(say.link.mended);
        });

        await test.step("the network is cut into groups, and the palette works on the chosen node", async () => {
          await openRunAgain(page);
          await goOn(page, 1);
          await press(page.getByRole("button", { name: say.partition.open, exact: true }), by);
          await press(page.getByRole("button", { name: say.partition.choose }), by);
          await press(page.getByRole("button", { name: say.partition.cut }), by);
          await expect(told(page)).toContainText(say.partition.told);
          const tool = (name) => page.locator(".hands").getByRole("button", { name, exact: true });
          await press(tool(say.palette.heal), by);
          await expect(page.locator(".link.is-cut")).toHaveCount(0);
          await expect(tool(say.palette.heal)).toBeDisabled();
          if (by === "key") await node(page, "n2").focus();
          else await node(page, "n2").click();
          await press(tool(say.palette.cutOff), by);
          await expect(told(page)).toContainText(say.cutOff[1]);
          await press(tool(say.palette.crash), by);
          await expect(told(page)).toContainText(say.crash[1]);
          await press(tool(say.palette.restart), by);
          await expect(told(page)).toContainText(say.restart[1]);
        });
      });

      test("a message is held, released, delayed, doubled, delivered at once and dropped", { tag: "@journey" }, async ({ page }) => {
        await openPage(page, "./");
        const key = await aMessage(page);
        const own = node(page, key);
        const does = async ([item, sentence]) => {
          await openMenu(page, key, by);
          await chooseItem(page, item, by);
          await expect(told(page)).toContainText(sentence);
        };
        await does(say.message.hold);
        await expect(own).toHaveClass(/is-held/);
        await does(say.message.release);
        await expect(own).toHaveClass(/is-flying/);
        await does(say.message.delay);
        const all = await page.locator(".message").count();
        await does(say.message.duplicate);
        await expect(page.locator(".message")).toHaveCount(all + 1);
        await openMenu(page, key, by);
        await chooseItem(page, say.message.now, by);
        await expect(own).toHaveCount(0);
        const other = await page.locator(".message.is-flying").first().getAttribute("data-key");
        await openMenu(page, other, by);
        await chooseItem(page, say.message.drop[0], by);
        await expect(told(page)).toContainText(say.message.drop[1]);
        await expect(page.locator(`.message.is-flying[data-key="${other}"]`)).toHaveCount(0);
      });
    });
  }
}

test("a line that is dragged across the stage cuts the network, and the line's own menu mends it", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./");
  await dragLineBetween(page, "n5", "n4");
  const cut = page.locator(".link.is-cut");
  await expect(cut).toHaveCount(1);
  await openWallMenu(page);
  await page.getByRole("menuitem", { name: "Heal the whole network" }).click();
  await expect(cut).toHaveCount(0);
});
