// Two stories of Paxos from end to end, in both languages: a value that outlives its proposer, and a leader change
// that leaves a gap.

import { chooseScenario, expect, expectNoAxeViolations, openPage, rows, test, until } from "../support/lamplight.js";

const words = {
  "en-GB": {
    decree: "Single-decree Paxos",
    survivor: "A value outlives its proposer",
    takenOver: /may have been chosen, so n2 adopts it and sends Accept with ballot 1\.n2/,
    isChosen: /“tea” is chosen and final/,
    acceptors: "Acceptors",
    gap: "A leader change leaves a gap",
    leads: /n2 becomes leader with ballot 1\.n2/,
    throughFour: /applied up to slot 4,/,
    slots: "Slots",
    chosen: "chosen",
  },
  "zh-CN": {
    decree: "单值 Paxos",
    survivor: "提议者崩溃，值仍保留",
    takenOver: /可能已被选定，因此 n2 沿用该值，发送提案编号为 1\.n2 的 Accept/,
    isChosen: /“tea”已选定，不会再变/,
    acceptors: "接受者",
    gap: "更换领导者留下空洞",
    leads: /n2 以提案编号 1\.n2 成为领导者/,
    throughFour: /已应用至槽位 4，/,
    slots: "槽位",
    chosen: "已选定",
  },
};

for (const [locale, say] of Object.entries(words)) {
  test.describe(locale, () => {
    test.use({ locale, viewport: { width: 1280, height: 800 } });

    test("a value outlives its proposer", { tag: "@journey" }, async ({ page }) => {
      await openPage(page, "./");
      await chooseScenario(page, say.decree, say.survivor);
      await until(page, "Shift+ArrowRight", ".narration", say.takenOver);
      // The paper's section stands beside the sentence, and the proposer is dead.
      await expect(page.locator(".narration")).toContainText("Paxos Made Simple §2.2");
      await expect(page.locator("[data-key=n1]")).toHaveClass(/is-down/);
      // Its value is what n2 and n3 hold, and the quorum of n2's ballot is drawn.
      await expect(page.locator("[data-key=n3]")).toContainText(/1\.n1\s*tea|tea\s*1\.n1/);
      await expect(page.locator(".stage-frame .region")).not.toHaveCount(0);
      const held = (await rows(page, say.acceptors)).slice(1, 5).map(([node, promised]) => [node, promised]);
      expect(held).toEqual(["n2", "n3", "n4", "n5"].map((node) => [node, "1.n2"]));
      await until(page, "ArrowRight", ".headline", say.isChosen);
      await expect(page.locator("[data-key=n3]")).toContainText(/1\.n2\s*tea|tea\s*1\.n2/);
      await expectNoAxeViolations(page);
    });

    test("a new leader fills the gap that the old one left", async ({ page }) => {
      await openPage(page, "./");
      await chooseScenario(page, "Multi-Paxos", say.gap);
      await until(page, "Shift+ArrowRight", ".narration", say.leads);
      const before = await rows(page, say.slots);
      // n3 holds slot 4 and not slot 3; n4 holds neither.
      expect(before.find(([node]) => node === "n3").slice(1)).toEqual(["1.n1", "1.n1", "–", "1.n1"]);
      expect(before.find(([node]) => node === "n4").slice(1, 3)).toEqual(["1.n1", "1.n1"]);
      // Both slots are chosen under its ballot: the gap as a no-op, the other with the value that n3 reported.
      await until(page, "ArrowRight", ".headline", say.throughFour);
      const after = await rows(page, say.slots);
      expect(after.find(([node]) => node === "n2").slice(1)).toEqual(["1.n1", "1.n1", "1.n2 ∅", "1.n2"]);
      await expect(page.locator(".table-frame tbody tr:nth-child(2) .cell.is-settled")).toHaveCount(4);
      await expect(page.locator(".table-frame tbody tr:nth-child(2) .cell").nth(2)).toHaveAttribute("title", new RegExp(say.chosen));
      await expectNoAxeViolations(page);
    });
  });
}
