// What the workbench and a figure show, as data that does not depend on narration.

import { readFileSync } from "node:fs";
import { describeRun } from "../../compat/browser-data.mjs";
import { settled } from "./reader.js";

/** The text of the file that a button downloads. */
export async function download(button) {
  const [file] = await Promise.all([button.page().waitForEvent("download"), button.click()]);
  return readFileSync(await file.path(), "utf8");
}

/** The names that a picture gives its nodes, where they differ from the addresses. */
const namesIn = (scope) =>
  scope.locator('.stage .party[data-key^="n"] .name').evaluateAll((labels) => {
    const names = labels.map((label) => [label.closest(".party").dataset.key, label.textContent]);
    return Object.fromEntries(names.filter(([address, name]) => name !== address));
  });

/** Runs in the page, with the site's own engines. */
async function replay(file) {
  const { Cluster } = await import(new URL("embed/cluster.js", document.baseURI));
  const cluster = await Cluster.open({ file });
  try {
    return { place: cluster.state().place, facts: await cluster.facts() };
  } finally {
    cluster.close();
  }
}

/** The workbench's stop, unless it shows a fork, its names, and the run that it saves as a scenario file. */
export async function shownInWorkbench(page) {
  await settled(page);
  const counts = await page.locator(".tour-place > span").allTextContents();
  const stop = counts.length ? Number.parseInt(counts[0]) : null;
  const names = await namesIn(page);
  await page.getByRole("button", { name: /^Share/ }).click();
  const file = await download(page.getByRole("button", { name: "Save as a scenario file" }));
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  const { place, facts } = await page.evaluate(replay, file);
  return { stop, names, run: describeRun(place, facts) };
}

/** A guided figure's names, and the step of each stop. Moves the figure to its last stop. */
export async function shownInFigure(figure) {
  const steps = await figure.evaluate(async (element) => {
    await element.ready();
    const steps = [element.state().place.step];
    while (steps.length < element.stop.count) steps.push(await element.next());
    return steps;
  });
  return { steps, names: await namesIn(figure) };
}
