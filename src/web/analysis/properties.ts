// The Properties tab: the state of each property at the cursor, and the clients' history.

import { html } from "../embed/dom.ts";
import type { Properties, PropertyReport } from "../../view/search/api/properties.d.ts";
import { button, hint, row, showError } from "./controls.ts";
import { HistoryView } from "./history.ts";
import { Module } from "./module.ts";
import { type View, count, lang, openStory, readRun, say, seek } from "./page.ts";
import { openSearch } from "./tools.ts";

/** The shortest pause between two checks, in ms. Playback moves the cursor in every frame. */
const PAUSE_MS = 200;

const SIGNS = { holding: "✓", violated: "✕", not_guaranteed: "!", pending: "…", undecided: "?" };

function property({ name, kind, statement, status, status_text, step, explanation, not_guaranteed }: PropertyReport) {
  const item = html(
    "li",
    { className: `analysis-property is-${status}` },
    html("span", { className: "analysis-sign", ariaHidden: "true" }, SIGNS[status]),
    html("p", {}, html("strong", {}, name), " ", html("span", { className: "hint" }, kind === "safety" ? say("safety", "安全性") : say("liveness", "活性"))),
    html("p", { className: "analysis-status" }, status_text),
    hint(statement),
    ...[explanation, not_guaranteed].flatMap((text) => (text ? [html("p", { className: "analysis-explanation" }, text)] : [])),
  );
  if (step !== null) item.append(row(Object.assign(button(say(`Go to step ${count(step)}`, `跳到第 ${count(step)} 步`), () => seek(step)), { name })));
  return item;
}

export function showProperties(host: HTMLElement): View {
  let run = readRun(host);
  let checker = Module.checker(run.protocol);
  let history = new HistoryView();
  const [actions, message, note, list] = [row(), html("div"), hint(""), html("ul")];
  const shrink = button("", () => openSearch(true));
  const story = button("", () => openStory());
  /** The protocol and language that the view was built for, the last request, and the list as it is drawn. */
  let [built, asked, drawn] = ["", "", ""];
  let state: "idle" | "checking" | "failed" | "closed" = "idle";

  function build() {
    checker.stop();
    checker = Module.checker(run.protocol);
    history = new HistoryView();
    drawn = note.textContent = "";
    Object.assign(shrink, { textContent: say("Shrink this run", "缩减这次运行"), hidden: true });
    Object.assign(story, { textContent: say("Read the story", "查看复盘"), hidden: true });
    actions.replaceChildren(button(say("Find a counterexample", "寻找反例"), () => openSearch(false)), shrink, story);
    message.replaceChildren(html("p", { role: "status" }, say("Checking the run…", "正在检查这次运行…")));
    list.replaceChildren();
    host.replaceChildren(actions, message, note, list, history.element);
    if (state === "failed") state = "idle";
  }

  function draw(report: Properties) {
    message.replaceChildren();
    const step = count(report.checked.step);
    note.textContent = say(`Checked up to step ${step}. `, `已检查到第 ${step} 步。`) + (report.note ?? "");
    history.show(report.history);
    const text = JSON.stringify(report.properties);
    if (text === drawn) return;
    drawn = text;
    const isViolated = ({ status }: PropertyReport) => Number(status === "violated");
    const focused = list.querySelector<HTMLButtonElement>(":focus")?.name;
    list.replaceChildren(...report.properties.sort((a, b) => isViolated(b) - isViolated(a)).map(property));
    [...list.querySelectorAll("button")].find(({ name }) => name === focused)?.focus();
    story.hidden = shrink.hidden = !report.properties.some(({ status, not_guaranteed }) => status === "violated" && !not_guaranteed);
  }

  const request = () => JSON.stringify({ source: run.link, cursor: run.cursor, lang });

  /** Checks until the result is that of the latest request. */
  async function follow() {
    if (state !== "idle" || asked === request()) return;
    state = "checking";
    let next: "idle" | "failed" = "idle";
    try {
      draw(await checker.json<Properties>("properties", (asked = request())));
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    } catch (error) {
      showError(message, error, retry);
      // A module that failed to load is not fetched again in every frame.
      if (message.querySelector("button")) next = "failed";
    }
    if (state !== "checking") return;
    state = next;
    void follow();
  }

  function retry() {
    if (state !== "failed") return;
    [state, asked] = ["idle", ""];
    actions.querySelector("button")?.focus();
    message.replaceChildren();
    void follow();
  }

  function update() {
    run = readRun(host);
    if (built !== `${run.protocol} ${lang}`) build();
    built = `${run.protocol} ${lang}`;
    if (run.link) void follow();
  }

  update();
  return {
    update,
    close() {
      state = "closed";
      checker.stop();
    },
  };
}
