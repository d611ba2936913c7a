// What the editor says below the script: how the script fares, and the claims that it could make.

import { button } from "../analysis/controls.ts";
import { say } from "../analysis/page.ts";
import { html } from "../embed/dom.ts";
import type { Claims } from "./claims.ts";
import { byId } from "./parts.ts";
import type { Note } from "./review.ts";

const counted = (count: number, one: string, many: string) => `${String(count)} ${count === 1 ? one : many}`;

/** `goTo` gets a line that counts from 1. */
export function showSummary(notes: Note[], stops: number, goTo: (line: number) => void): void {
  const of = (kind: Note["kind"]) => notes.filter((note) => note.kind === kind);
  const [held, warnings] = [of("success").length, of("warning").length];
  const claims = held + of("failure").length;
  const facts = [say(counted(stops, "stop", "stops"), `${String(stops)} 个讲解点`)];
  if (claims) facts.push(say(`claims that hold: ${String(held)} of ${String(claims)}`, `${String(claims)} 条断言中有 ${String(held)} 条成立`));
  if (warnings) facts.push(say(counted(warnings, "warning", "warnings"), `${String(warnings)} 条警告`));
  // A claim that fails often causes the error below it.
  const first = [...of("error"), ...of("failure")].sort((one, other) => one.line - other.line).at(0) ?? of("warning").at(0);
  const problem = first && button(say(`Line ${String(first.line)}: ${first.text}`, `第 ${String(first.line)} 行：${first.text}`), () => goTo(first.line), `problem is-${first.kind}`);
  byId("summary", HTMLElement).replaceChildren(...(of("error").length ? [] : [html("span", {}, facts.join(" · "))]), problem ?? "");
}

export function showClaims({ now, later }: Claims, add: (line: string) => void): void {
  const rows: [string, string[]][] = [
    [say("Wait until", "等到"), later.map((claim) => `expect ${claim}`)],
    [say("True here", "此刻成立"), now.map((claim) => `expect now ${claim}`)],
  ];
  const offer = (line: string) => Object.assign(button(line.replace(/^expect (now )?/, ""), () => add(line), ""), { title: line });
  const row = ([title, lines]: (typeof rows)[number]) => html("div", { role: "group", ariaLabel: title }, html("span", {}, title), ...lines.map(offer));
  byId("claims", HTMLElement).replaceChildren(...rows.filter(([, lines]) => lines.length).map(row));
}
