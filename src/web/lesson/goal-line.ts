// A challenge's current goal and its success message, in the figure's frame. A small screen has no room for the challenge's text.

import { html } from "../embed/dom.ts";

/** Shows the rule that the run breaks, or else its first open goal, or its last goal. `success` is empty until it is solved. */
export function writeGoalLine(challenge: Element, success: string): void {
  const goals = [...challenge.querySelectorAll(".goals li")];
  const item = challenge.querySelector(".rules .broken") ?? goals.find((goal) => !goal.matches(".reached")) ?? goals.at(-1);
  const line = document.querySelector<HTMLElement>(".goal-line");
  if (!item || !line) return;
  const number = goals.indexOf(item) + 1;
  const count = goals.length > 1 ? ` ${String(number)}/${String(goals.length)}` : "";
  const label = number ? `${line.dataset.goal ?? ""}${count}` : line.dataset.rule;
  const text = html("span", { className: item.className }, ...item.cloneNode(true).childNodes);
  line.replaceChildren(html("strong", { textContent: label }), " ", text);
  document.querySelector(".touched .success")?.replaceChildren(success);
}
