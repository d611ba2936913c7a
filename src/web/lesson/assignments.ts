// The form on the teacher's page: each student's link to their variant of a challenge, and its solution.

import { html } from "../embed/dom.ts";
import { firstSeed, loadVariant } from "./variant.js";

const STUDENTS_MAX = 1_000;
/** The hosts that only this computer can reach, as in `is_local` of `src/web/ui/dom.rs`. */
const LOCAL_HOST = /^(|(.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

const row = (...cells: (string | Node)[]) => html("tr", {}, ...cells.map((cell) => html("td", {}, cell)));

export function assignments(form: HTMLFormElement): void {
  const part = <Tag extends keyof HTMLElementTagNameMap>(tag: Tag) => form.querySelector(tag) as HTMLElementTagNameMap[Tag];
  const [select, status] = [part("select"), part("output")];
  const [search, siteField] = [...form.querySelectorAll("input")] as [HTMLInputElement, HTMLInputElement];
  // The solutions have a table of their own, so that copying the links does not copy them.
  const [links, solutions] = form.querySelectorAll("tbody");
  const say = (key: string, gap = "") => (form.dataset[key] ?? "").replace("{0}", () => gap);
  /** Counts the submissions, so that an earlier one stops. */
  let latest = 0;

  async function assign(): Promise<void> {
    const own = ++latest;
    const students = part("textarea").value.split("\n").map((line) => line.trim()).filter(Boolean);
    const site = siteField.value.replace(/[?#].*/, "").replace(/(\/learn)?(\/[^/]*\.html|\/)?$/, "");
    const [name, address] = [select.value, new URL(select.selectedOptions[0]?.dataset.href ?? "", `${site}/learn/`)];
    const seeds = students.map(firstSeed);
    links.replaceChildren();
    solutions.replaceChildren();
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
      links.append(row(student, html("a", { href: address.href }, address.href)));
      solutions.append(row(student, html("a", { href: `../#${variant.key}` }, say("key"))));
    }
    status.value = say("done");
  }

  const describe = () => form.querySelector(".variety")?.replaceChildren(select.selectedOptions.item(0)?.dataset.variety ?? "");
  select.addEventListener("change", describe);
  const courses = [...select.querySelectorAll("optgroup")].map((group) => ({ group, options: [...group.querySelectorAll("option")] }));
  // Safari shows a hidden option, so those that do not match leave the list.
  search.addEventListener("input", () => {
    const words = search.value.toLowerCase().split(/\s+/);
    for (const { group, options } of courses) {
      group.replaceChildren(...options.filter(({ text }) => words.every((word) => `${group.label} ${text}`.toLowerCase().includes(word))));
    }
    select.replaceChildren(...courses.map(({ group }) => group).filter((group) => group.children.length));
    status.value = select.length ? "" : (search.dataset.none ?? "");
    describe();
  });
  // A browser restores the choice after a reload without a change event.
  addEventListener("pageshow", describe);
  describe();
  if (!LOCAL_HOST.test(location.hostname)) siteField.defaultValue = new URL("..", document.baseURI).href;
  form.hidden = false;
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    assign().catch((error: Error) => (status.value = error.message));
  });
}
