// What is saved from the page: it is read back by the page, or by the format's own reader.

import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { serveDocs } from "../support/docs.js";
import { expect, goOn, isSoak, openPage, openRunAgain, stepNow, test } from "../support/lamplight.js";

const words = {
  "en-GB": {
    share: "Share run",
    stageSvg: "Save the stage as SVG",
    stagePng: "Save the stage as PNG",
    logs: "committed, by term",
    diagramSvg: "Save the diagram as SVG",
    diagramPng: "Save the diagram as PNG",
    trace: "Save the trace",
    metrics: "Save the metrics",
    sequence: "Save the sequence diagram",
    log: "Save the log with vector clocks",
    scenario: "Save as a scenario file",
    from: "From step",
    to: "To step",
    command: "Command",
    send: "Send",
  },
  "zh-CN": {
    share: "分享",
    stageSvg: "将集群图保存为 SVG",
    stagePng: "将集群图保存为 PNG",
    logs: "已提交（数字为任期）",
    diagramSvg: "将时空图保存为 SVG",
    diagramPng: "将时空图保存为 PNG",
    trace: "保存运行轨迹",
    metrics: "保存指标",
    sequence: "保存时序图",
    log: "保存带向量时钟的日志",
    scenario: "保存为场景文件",
    from: "起始步骤",
    to: "结束步骤",
    command: "命令",
    send: "发送",
  },
};

const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Mermaid itself, for a page to run. */
const mermaid = fileURLToPath(new URL("../node_modules/mermaid/dist/mermaid.min.js", import.meta.url));

/** In a page with Mermaid: the kind of diagram, its participants and the texts of its messages and notes, as Mermaid has them. */
async function readByMermaid(text) {
  window.mermaid.initialize({ startOnLoad: false });
  const diagram = await window.mermaid.mermaidAPI.getDiagramFromText(text);
  const messages = diagram.db.getMessages();
  return {
    kind: diagram.type,
    actors: [...diagram.db.getActors().keys()],
    arrows: messages.filter((message) => message.from && message.to && message.placement === undefined).length,
    notes: messages.filter((message) => message.placement !== undefined).length,
  };
}

/** Saves a file by pointer, or by key, and returns its name and content. */
async function saved(page, name, by = "pointer") {
  const arrives = page.waitForEvent("download");
  if (by === "pointer") await button(page, name).click();
  else await button(page, name).press("Enter");
  const download = await arrives;
  return { name: download.suggestedFilename(), content: await readFile(await download.path()) };
}

async function share(page, word) {
  await button(page, word.share).click();
  await expect(page.getByRole("dialog")).toBeVisible();
}

for (const locale of ["en-GB", "zh-CN"]) {
  const word = words[locale];
  test.describe(locale, () => {
    test.use({ locale });

    test("pictures, traces and Mermaid diagrams are exported", async ({ page, context }) => {
      test.slow();
      await test.step("stage and diagram are saved as pictures that stand alone", async () => {
        await openPage(page, "./");
        await goOn(page, 4);
        await share(page, word);
        for (const [name, parts] of [[word.stageSvg, ["n1", "n5", word.logs]], [word.diagramSvg, ["n1", "n5", "c1"]]]) {
          const { name: file, content } = await saved(page, name);
          expect(file).toMatch(/^raft-calm-\d+-(stage|diagram)\.svg$/);
          const found = await page.evaluate((svg) => {
            const picture = new DOMParser().parseFromString(svg, "image/svg+xml");
            const texts = [...picture.querySelectorAll("text")].map((text) => text.textContent);
            const outside = picture.querySelectorAll("script, style, image, use, foreignObject").length;
            return { error: picture.querySelector("parsererror")?.textContent, texts, outside };
          }, content.toString());
          expect(found.error).toBeUndefined();
          expect(found.outside).toBe(0);
          for (const part of parts) expect(found.texts).toContain(part);
        }
        for (const name of [word.stagePng, word.diagramPng]) {
          const { name: file, content } = await saved(page, name, "key");
          expect(file).toMatch(/\.png$/);
          expect([...content.subarray(1, 4)].map((byte) => String.fromCharCode(byte)).join("")).toBe("PNG");
          // Width and height stand at fixed places; a picture of one colour would be far smaller than this.
          expect(content.readUInt32BE(16)).toBeGreaterThan(600);
          expect(content.readUInt32BE(20)).toBeGreaterThan(600);
          expect(content.length).toBeGreaterThan(10_000);
        }
      });

      await test.step("trace, metrics and log are saved by key, and say what the page says", async () => {
        await openRunAgain(page);
        await goOn(page, 6);
        const step = await stepNow(page);
        await share(page, word);
        const digest = (await page.getByText(/[0-9a-f]{16}/).textContent()).match(/[0-9a-f]{16}/)[0];

        const trace = (await saved(page, word.trace, "key")).content.toString().trim().split("\n").map(JSON.parse);
        expect(trace.length).toBe(step + 2);
        expect(trace.at(-1)).toEqual({ digest, steps: step });

        const metrics = (await saved(page, word.metrics, "key")).content.toString();
        expect(metrics).toContain(`\nlamplight_steps_total ${step}\n`);

        const log = (await saved(page, word.log, "key")).content.toString();
        const events = [...log.matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g)].map((match) => match.groups);
        expect(events.length).toBe(Math.min(step, 40));
        for (const { event, host, clock } of events) {
          expect(event).toMatch(/^\d+ · /);
          expect(JSON.parse(clock)[host]).toBeGreaterThan(0);
        }
      });

      await test.step("what a person typed cannot end a line of a Mermaid diagram, begin a comment or become a directive", async () => {
        await openRunAgain(page);
        await goOn(page, 4);
        await button(page, word.command).click();
        await page.getByRole("dialog").getByRole("textbox").fill("put k a;%%{init:{}}#<b>&`end");
        await page.getByRole("dialog").getByRole("button", { name: word.send }).click();
        await expect(page.getByRole("dialog")).toHaveCount(0);
        await goOn(page, 3);
        const to = await stepNow(page);
        await share(page, word);
        await page.getByRole("textbox", { name: word.from }).fill(String(Math.max(1, to - 400)));
        const { content } = await saved(page, word.sequence);
        expect(content.toString()).toContain("#59;#37;#37;#123;init");
        const reader = await context.newPage();
        await reader.goto("about:blank");
        await reader.addScriptTag({ path: mermaid });
        expect((await reader.evaluate(readByMermaid, content.toString())).kind).toBe("sequence");
      });
    });

    test("a scenario and a range of steps are exported", async ({ page }) => {
      test.slow();
      await test.step("a saved scenario is the same run again, by button and dropped on the page", async () => {
        await openPage(page, "./");
        await goOn(page, 5);
        const step = await stepNow(page);
        await share(page, word);
        const digest = await page.getByText(/[0-9a-f]{16}/).textContent();
        const { name, content } = await saved(page, word.scenario);
        expect(name).toMatch(/^raft-calm-\d+\.json$/);
        expect(JSON.parse(content.toString()).protocol).toBe("raft");

        const isTheSame = async () => {
          await expect.poll(() => stepNow(page)).toBe(step);
          await share(page, word);
          await expect(page.getByText(/[0-9a-f]{16}/)).toHaveText(digest);
          await page.keyboard.press("Escape");
          await expect(page.getByRole("dialog")).toHaveCount(0);
        };
        await page.locator("input[type=file]").setInputFiles({ name, mimeType: "application/json", buffer: content });
        await expect(page.getByRole("dialog")).toHaveCount(0);
        await isTheSame();

        await page.keyboard.press("Home");
        await expect.poll(() => stepNow(page)).toBe(0);
        await page.evaluate((text) => {
          const files = new DataTransfer();
          files.items.add(new File([text], "run.json", { type: "application/json" }));
          for (const kind of ["dragover", "drop"]) {
            document.body.dispatchEvent(new DragEvent(kind, { dataTransfer: files, bubbles: true, cancelable: true }));
          }
        }, content.toString());
        await isTheSame();
      });

      await test.step("steps that are none are explained at their field", async () => {
        await openRunAgain(page);
        await goOn(page, 2);
        await share(page, word);
        const to = page.getByRole("textbox", { name: word.to });
        await to.fill("999999");
        await expect(to).toHaveAttribute("aria-invalid", "true");
        await expect(button(page, word.sequence)).toBeDisabled();
        await expect(button(page, word.trace)).toBeEnabled();
        await to.fill("2");
        await page.getByRole("textbox", { name: word.from }).fill("1");
        const { content } = await saved(page, word.log);
        expect(content.toString().trim().split("\n").length).toBe(4);
      });
    });
  });
}

test("Mermaid's own parser reads the sequence diagrams of scenarios, in both languages", { tag: "@whole" }, async ({ page, site }) => {
  const docs = await serveDocs({ body: "" });
  await page.goto(docs.url);
  await page.addScriptTag({ path: mermaid });
  const { protocols } = JSON.parse(await readFile(new URL("../../../static/catalogue.json", import.meta.url), "utf8"));
  let lost = 0;
  // `make soak` reads all of them.
  for (const { id } of protocols.flatMap(({ scenarios }) => (isSoak ? scenarios : [scenarios[1]]))) {
    const texts = await page.evaluate(
      async ([address, scenario]) => {
        const { Cluster } = await import(address);
        const cluster = await Cluster.open({ scenario });
        for (let milestones = 0; milestones < 7; milestones += 1) await cluster.milestone();
        const from = Math.max(1, cluster.state().place.step - 400);
        const texts = [];
        for (const lang of ["en", "zh"]) {
          await cluster.speak(lang);
          texts.push(await cluster.exportText("mermaid", { from }));
        }
        cluster.close();
        return texts;
      },
      [`${site.url}embed/cluster.js`, id],
    );
    for (const text of texts) {
      const found = await page.evaluate(readByMermaid, text);
      const lines = text.split("\n").map((line) => line.trim());
      const arrows = lines.filter((line) => /^[nc]\d+(-|--)(>>|x)[nc]\d+: /.test(line));
      lost += arrows.filter((line) => /^[nc]\d+-{1,2}x/.test(line)).length;
      expect(found.kind, id).toBe("sequence");
      expect(found.arrows, id).toBe(arrows.length);
      expect(found.notes, id).toBe(lines.filter((line) => line.startsWith("Note over")).length);
      expect(found.actors, id).toEqual(lines.filter((line) => line.startsWith("participant")).map((line) => line.split(" ")[1]));
      expect(found.notes + found.arrows, id).toBeGreaterThan(3);
    }
  }
  expect(lost, "some message was lost on the way").toBeGreaterThan(0);
  await docs.close();
});
