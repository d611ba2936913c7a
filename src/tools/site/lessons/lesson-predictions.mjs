// @ts-check
// A prediction as HTML. Its replies and their verdicts can be read without a script.

import { escape, speaker } from "../html.mjs";
import { historySvg } from "./lesson-history.mjs";

/**
 * @typedef {{ question: string, options: { answer: string, reply: string, isRight: boolean }[], history?: Parameters<typeof historySvg>[0] }} Prediction
 * @typedef {{ render(text: string): string, renderInline(text: string): string }} Markdown
 */

const say = speaker({
  predict: ["Predict:", "先预测："],
  right: ["Right.", "正确。"],
  wrong: ["Wrong.", "不对。"],
  answer: ["The right answer: ", "正确答案："],
  more: ["The lesson continues after you choose an answer.", "选择一个答案后继续。"],
  skip: ["Skip this question", "跳过此题"],
  skipAll: ["Show the whole lesson", "显示全文"],
  reveal: ["Reveal the answer", "公布答案"],
  hands: ["By a show of hands:", "请举手："],
});

/**
 * @param {Prediction} prediction
 * @param {string} id Unique in its page.
 * @param {"en" | "zh"} lang
 * @param {Markdown} render
 */
export function predictionHtml({ question, options, history }, id, lang, render) {
  const t = (/** @type {Parameters<typeof say>[1]} */ key) => escape(say(lang, key));
  const right = options.filter(({ isRight }) => isRight).map(({ answer }) => render.renderInline(answer));
  const correction = ` <span class="correction">${t("answer")}${right.join(" / ")}</span>`;
  const answers = options.map(({ answer, reply, isRight }) => {
    const verdict = `<strong class="mark">${t(isRight ? "right" : "wrong")}</strong> ${render.renderInline(reply)}${isRight ? "" : correction}`;
    return `    <li><details name="${id}" data-right="${isRight}"><summary>${render.renderInline(answer)}</summary><p>${verdict}</p></details></li>`;
  });
  return `<div class="predict" id="${id}" tabindex="-1">
  <p><strong>${t("predict")}</strong> ${render.renderInline(question)}</p>${history ? historySvg(history, lang) : ""}
  <p class="hands">${t("hands")}</p>
  <ul>
${answers.join("\n")}
  </ul>
  <p class="said" aria-live="polite"></p>
  <p class="skip"><span>${t("more")}</span> <button type="button" data-skip="one">${t("skip")}</button> <button type="button" data-skip="all">${t("skipAll")}</button></p>
  <button type="button" class="reveal">${t("reveal")}</button>
</div>
`;
}
