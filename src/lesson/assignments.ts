// The form on the teacher's page: each student's link to their variant of a challenge, and its solution.

import { html } from "../embed/dom.ts";
import { firstSeed, loadVariant } from "./variant.js";

const STUDENTS_MAX = 1_000;

export function assignments(form: HTMLFormElement): void {
  const part = <Tag extends keyof HTMLElementTagNameMap>(tag: Tag) => form.querySelector(tag) as HTMLElementTagNameMap[Tag];
  const [select, status, rows] = [part("select"), part("output"), part("tbody")];
  const say = (key: string, gap = "") => (form.dataset[key] ?? "").replace("{0}", () => gap);
  /** Counts the submissions, so that an earlier one stops. */
  let latest = 0;

  async function assign(): Promise<void> {
    const own = ++latest;
    const students = part("textarea").value.split("\n").map((line) => line.trim()).filter(Boolean);
    const site = part("input").value.replace(/[?#].*/, "").replace(/(\/learn)?(\/[^/]*\.html|\/)?$/, "");
    const [name, address] = [select.value, new URL(select.selectedOptions[0]?.dataset.href ?? "", site ? `${site}/learn/` : document.baseURI)];
    const seeds = students.map(firstSeed);
    rows.replaceChildren();
    if (students.length > STUDENTS_MAX) throw new Error(say("many"));
    const twin = students.find((student, at) => seeds.indexOf(firstSeed(student)) < at);
    if (twin) throw new Error(say("twin", twin));
    part("code").textContent = `lamplight grade "${name}" --class submissions.csv --variants 1 > grades.csv`;
    for (const [at, student] of students.entries()) {
      status.value = say("working", `${at + 1} / ${students.length}`);
      const variant = await loadVariant(name, student);
      if (own !== latest) return;
      if (!variant) throw new Error(say("none", student));
      address.searchParams.set("student", student);
      address.searchParams.set(`variant-${name.split("#")[1]}`, String(variant.seed));
      const cells = [student, html("a", { href: address.href }, address.href), html("a", { href: `../#${variant.key}` }, say("key"))];
      rows.append(html("tr", {}, ...cells.map((cell) => html("td", {}, cell))));
    }
    status.value = say("done");
  }

  const describe = () => form.querySelector(".variety")?.replaceChildren(select.selectedOptions.item(0)?.dataset.variety ?? "");
  select.addEventListener("change", describe);
  // A browser restores the choice after a reload without a change event.
  addEventListener("pageshow", describe);
  describe();
  form.hidden = false;
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    assign().catch((error: Error) => (status.value = error.message));
  });
}
