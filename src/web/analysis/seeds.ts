// "Across seeds": how long a condition takes to hold, over many seeds, for two settings side by side.

import { html } from "../embed/dom.ts";
import type { Distribution, DistributionForm, DistributionProgress, DistributionRequest, DistributionSide } from "../../view/search/api/properties.d.ts";
import type { Rules } from "../../view/search/api/search.d.ts";
import { ConditionField } from "./completion.ts";
import { button, download, field, hint, reveal, row, showError, textInput, wholeNumber } from "./controls.ts";
import { Job } from "./job.ts";
import { Module } from "./module.ts";
import { type Run, count, lang, say } from "./page.ts";
import { Sides } from "./sides.ts";
import type { Tool } from "./tools.ts";

/** How often the chart is redrawn while seeds run, in ms. A canceled job keeps the last one. */
const REDRAW_MS = 1_000;

function table(sides: DistributionSide[]) {
  const line = (name: string, cell: (side: DistributionSide) => string) => html("tr", {}, html("th", { scope: "row" }, name), ...sides.map((side) => html("td", {}, cell(side))));
  const names: Record<number, string> = { 0: say("Minimum", "最小值"), 50: say("Median", "中位数"), 100: say("Maximum", "最大值") };
  return html(
    "table",
    { className: "analysis-quantiles" },
    html("thead", {}, html("tr", {}, html("td"), ...sides.map(({ label }) => html("th", { scope: "col" }, label)))),
    html(
      "tbody",
      {},
      ...sides[0].quantiles.map(({ percent }, index) => line(names[percent] ?? `p${percent}`, ({ quantiles }) => quantiles[index]?.text ?? "")),
      line(say("Runs", "运行次数"), ({ runs }) => count(runs)),
      line(say("Ended at a limit", "因达到上限而结束"), ({ censored }) => count(censored)),
      ...(sides.some(({ not_started }) => not_started) ? [line(say("Clock never started", "未开始计时"), ({ not_started }) => count(not_started))] : []),
    ),
  );
}

export class AcrossSeeds implements Tool {
  readonly element = html("div");
  readonly #job: Job;
  #link = "";
  /** The link whose settings were last read. */
  #read = "";
  /** The scenario and settings that the form was built for. */
  #built = "";

  constructor(readonly protocol: string) {
    this.#job = new Job(Module.checker(protocol), say("Run the seeds", "批量运行"));
  }

  async show({ link, scenario }: Run) {
    this.#link = link;
    if (this.#job.isRunning || link === this.#read) return;
    this.#read = link;
    if (!this.#built) this.element.replaceChildren(html("p", { role: "status" }, say("Loading…", "正在加载…")));
    try {
      const form = await this.#job.module.json<DistributionForm>("distributionForm", { source: link, lang });
      const built = JSON.stringify([scenario, form]);
      if (built !== this.#built) await this.#build(form);
      this.#built = built;
    } catch (error) {
      this.#read = this.#built = "";
      showError(this.element, error, () => this.show({ link, scenario, protocol: this.protocol, cursor: 0 }));
    }
  }

  dispose() {
    this.#job.module.stop();
  }

  async #build(form: DistributionForm) {
    const job = this.#job;
    const { words } = await job.module.json<Rules>("rules", lang);
    const until = new ConditionField(say("Measure the time until", "此条件成立时停止计时"), words, form.until);
    const from = new ConditionField(say("Start the clock when (empty: at time 0)", "此条件成立时开始计时（留空表示从 0 开始）"), words, form.from ?? "");
    const [seeds, limit] = ["1000", "10"].map((value) => Object.assign(textInput(value), { inputMode: "numeric" }));
    const sides = new Sides(form.settings);
    const request = (): DistributionRequest => ({
      source: this.#link,
      lang,
      until: until.value,
      from: from.value || null,
      sides: sides.read(),
      seeds: wholeNumber(seeds, 1, 100_000),
      limit_us: wholeNumber(limit, 1, 3_600) * 1e6,
    });

    // Side B starts with two more nodes, if the protocol accepts that.
    const [first] = form.settings;
    if (first) {
      const [a, b] = sides.add(first);
      if (first.path === "nodes") b.value = String(Number(a.value) + 2);
      await job.module.json("startDistribution", request()).catch(() => (b.value = a.value));
    }

    const onsubmit = (event: Event) => {
      event.preventDefault();
      if (job.isRunning) return job.cancel();
      void job.start(
        () => this.#measure(request()),
        () => job.result.prepend(html("p", { role: "status" }, job.result.firstChild ? say("Canceled. The chart covers the runs that the table counts.", "已取消。图表只包含表中所计的运行。") : say("Canceled.", "已取消。"))),
      );
    };
    job.result.replaceChildren();
    this.element.replaceChildren(
      html(
        "form",
        { onsubmit },
        hint(say("Runs this scenario once per seed for each of two settings, without your interventions.", "对两组设置，用每个种子各运行一次本场景，不含你的干预。")),
        until.element,
        from.element,
        sides.element,
        row(field(say("Seeds", "种子数"), seeds), field(say("Time limit per run, s", "每次运行的时限（秒）"), limit)),
        job.controls,
      ),
      job.result,
    );
  }

  async #measure(request: DistributionRequest) {
    const job = this.#job;
    await job.module.json("startDistribution", request);
    let drawnAt = performance.now();
    await job.module.advance<DistributionProgress>("advanceDistribution", [], async ({ done, runs, total }) => {
      job.progress(say(`${count(runs)} of ${count(total)} runs`, `已运行 ${count(runs)}/${count(total)} 次`), runs, total);
      if (done || (runs && performance.now() - drawnAt > REDRAW_MS)) {
        this.#draw(await job.module.json<Distribution>("distribution"));
        drawnAt = performance.now();
      }
      return done;
    });
    reveal(job.result, job.submit);
  }

  #draw({ title, sides, svg, csv }: Distribution) {
    const { result } = this.#job;
    const alt = say("The cumulative distribution of each side. The table lists their quantiles.", "两组设置各自的累积分布。表中列出了各分位数。");
    const chart = html("img", { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt });
    const name = `${this.protocol}-across-seeds`;
    const downloads = row(
      button(say("Download CSV", "下载 CSV"), () => download(`${name}.csv`, "text/csv", csv)),
      button(say("Download SVG", "下载 SVG"), () => download(`${name}.svg`, "image/svg+xml", svg)),
    );
    const focused = [...result.querySelectorAll("button")].findIndex((element) => element === document.activeElement);
    result.replaceChildren(html("h3", {}, title), html("div", { className: "analysis-chart" }, chart, table(sides)), downloads);
    result.querySelectorAll("button")[focused]?.focus();
  }
}
