// `<lamplight-goal>`: the goal of a challenge, kept in view in the workbench, with a button that checks the run.
// The address names it: `?challenge=raft/2-a-write%232` for a lesson's, or `?goal=CONDITION` for a figure's own.
// `&variant=SEED` is the seed of a student's variant.

import { html } from "../embed/dom.ts";
import type { Cluster as Run } from "../embed/lamplight.d.ts";
import { AHEAD_STEPS, explain, judge } from "./goals.js";
import { type Challenge, isOfChallenge } from "./task.ts";

const WORDS = {
  goal: ["Goal:", "目标："],
  rule: [" Rule: ", "规则："],
  check: ["Check my run", "检查结果"],
  pause: ["Pause the run, then check again.", "请先暂停，再检查。"],
  other: ["This is not the challenge's scenario, seed and settings.", "当前的场景、种子或设置与挑战不符。"],
  unknown: ["This challenge could not be loaded.", "无法加载这项挑战。"],
} as const;

/** How long the check waits for the workbench to write its run into the address, in ms. It never does while it plays. */
const SAVE_MS_MAX = 3_000;

async function isSaved(): Promise<boolean> {
  const end = performance.now() + SAVE_MS_MAX;
  while (document.documentElement.dataset.activity !== "idle") {
    if (performance.now() > end) return false;
    await new Promise(requestAnimationFrame);
  }
  return true;
}

class GoalBar extends HTMLElement {
  static observedAttributes = ["lang"];

  /** The run that was checked last. The result says nothing of another. */
  #checked = "";
  readonly #activity = new MutationObserver(() => {
    if (location.hash !== this.#checked) this.querySelector("[role=status]")?.replaceChildren();
  });

  connectedCallback(): void {
    this.#activity.observe(document.documentElement, { attributeFilter: ["data-activity"] });
  }

  disconnectedCallback(): void {
    this.#activity.disconnect();
  }

  attributeChangedCallback(): void {
    void this.#write();
  }

  async #write(): Promise<void> {
    const tag = this.lang;
    const isChinese = tag.startsWith("zh");
    const say = (key: keyof typeof WORDS) => WORDS[key][isChinese ? 1 : 0];
    const challenge = await this.#challenge(isChinese ? "zh" : "en").catch(() => undefined);
    if (tag !== this.lang) return;
    if (!challenge) return this.replaceChildren(html("p", {}, say("unknown")));

    const status = html("p", { role: "status" });
    const check = async () => {
      const isPaused = await isSaved();
      this.#checked = location.hash;
      if (!isPaused) return say("pause");
      // The site's own copy, which knows where the engines are.
      const { Cluster } = (await import(new URL("../embed/cluster.js", import.meta.url).href)) as { Cluster: typeof Run };
      const run = await Cluster.open({ link: location.hash.slice(1), lang: tag });
      try {
        if (!(await isOfChallenge(run, Cluster, challenge))) return say("other");
        const { step } = run.state().place;
        return explain(challenge, await judge(run, challenge, step + AHEAD_STEPS), tag, step);
      } finally {
        run.close();
      }
    };
    const onclick = async () => {
      status.textContent = "";
      status.textContent = await check().catch((error: Error) => error.message);
    };
    const { id, number, title, steps, never = [] } = challenge;
    const lesson = id && title ? [html("a", { href: `learn/${id}${isChinese ? ".zh" : ""}.html#challenge-${number}` }, title), " · "] : [];
    const words = steps.map(({ text }, at) => (steps.length > 1 ? `(${at + 1}) ${text}` : text)).join(" ") + never.map(({ text }) => say("rule") + text).join("");
    this.replaceChildren(
      html("p", { tabIndex: 0 }, ...lesson, html("strong", {}, say("goal")), " ", words),
      html("button", { type: "button", className: "boxed", onclick }, say("check")),
      status,
    );
  }

  async #challenge(lang: string): Promise<Challenge | undefined> {
    const query = new URLSearchParams(location.search);
    const condition = query.get("goal");
    if (condition) return { steps: [{ condition, text: condition }] };
    const all: Challenge[] = await (await fetch(new URL(`goals.${lang}.json`, import.meta.url))).json();
    const found = all.find(({ id, number }) => `${id}#${number}` === query.get("challenge"));
    return found && { ...found, seed: Number(query.get("variant") ?? found.seed) };
  }
}

customElements.define("lamplight-goal", GoalBar);
