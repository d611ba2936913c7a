// The buttons with which a reader injects faults. What they offer depends on what is selected.

import { type Action, inFlight, nameOf, nodeOf, nodesOf } from "./actions.js";
import { html } from "./dom.ts";
import type { Address, Intervention, Stage } from "./lamplight.d.ts";
import { say } from "./words.js";

/** A party, a message, or the nodes on one side of a partition that is being put together. */
export type Selection = { party: Address } | { message: number } | { group: number[] };

/** `Entry` in src/view/scene/menu.rs. */
export interface MenuEntry {
  key: string;
  full_label: string;
  actions: Intervention[];
  is_basic: boolean;
}

export interface FaultHandlers {
  select(selection: Selection | undefined): void;
  act(action: Action): void;
  choose(entry: MenuEntry): void;
  pause(): void;
  /** Undefined while there is nothing to undo. */
  undo?: () => void;
}

/** What a reader calls a party. */
type Namer = (address: Address) => string;

/** A longer list of messages would be of no use, and slow to rebuild at every step. */
const LISTED_MESSAGES_MAX = 100;

/** The interventions of which a control needs one, where that is not its own name. */
const NEEDS: Record<string, string[] | undefined> = { parties: ["crash", "pause", "partition"], messages: ["drop", "hold"], wipe: ["lose_disk"], isolate: ["partition"], group: ["partition"] };

/** The selection after a click on a party. */
export function toggled(selection: Selection | undefined, party: Address): Selection | undefined {
  const node = nodeOf(party);
  if (selection && "group" in selection && node !== undefined) {
    const { group } = selection;
    return { group: group.includes(node) ? group.filter((other) => other !== node) : [...group, node] };
  }
  return selection && "party" in selection && nameOf(selection.party) === nameOf(party) ? undefined : { party };
}

/** Whether a challenge offers the control of this name. Without a list, all are allowed. */
export const isAllowed = (name: string, allowed?: string[]): boolean => !allowed || (NEEDS[name] ?? [name]).some((intervention) => allowed.includes(intervention));

/** A list of all parties, because a picture leaves out unused machines and draws some together. */
function partyList({ parties }: Stage, selected: Address | undefined, named: Namer, lang: string, select: FaultHandlers["select"]): HTMLElement {
  const options = parties.map(({ address }) => {
    const value = nameOf(address);
    return html("option", { value, defaultSelected: selected !== undefined && value === nameOf(selected) }, named(address));
  });
  // The buttons for the selected party need the room.
  const className = !selected ? "" : named(selected) === nameOf(selected) ? "short" : "medium";
  const list = html("select", { name: "parties", className, ariaLabel: say(lang, "choose") }, html("option", { value: "" }, say(lang, "choose")), ...options);
  list.setAttribute("part", "nodes");
  list.onchange = () => {
    const party = parties.find(({ address }) => nameOf(address) === list.value);
    select(party && { party: party.address });
  };
  return list;
}

/** Keeps the controls that are unchanged, because replacing one during playback would close its list or lose a click. */
function replaceControls(bar: HTMLElement, controls: HTMLElement[]): void {
  const focused = bar.querySelector<HTMLButtonElement>(":focus");
  const old = [...bar.querySelectorAll<HTMLElement>(":scope > *")];
  const wanted = controls.map((control) => Object.assign(old.find((one) => one.isEqualNode(control)) ?? control, { onclick: control.onclick }));
  for (const control of old) if (!wanted.includes(control)) control.remove();
  for (const [at, control] of wanted.entries()) if (bar.children[at] !== control) bar.insertBefore(control, bar.children.item(at));
  if (!focused || focused.isConnected) return;
  (bar.querySelector<HTMLElement>(`[name="${focused.name}"]:enabled`) ?? bar.querySelector<HTMLElement>("button") ?? bar.querySelector("select"))?.focus();
}

/** Fills `bar` with the controls for this moment. `entries` are those of the selection. */
export function writeFaultBar(bar: HTMLElement, stage: Stage, names: Map<string, string>, selection: Selection | undefined, entries: MenuEntry[], lang: string, { select, act, choose, pause, undo }: FaultHandlers, allowed?: string[]): void {
  const named: Namer = (address) => names.get(nameOf(address)) ?? nameOf(address);
  const button = (id: string, text: string, onclick: () => void) => {
    const element = html("button", { type: "button", name: id, onclick }, text);
    element.setAttribute("part", "button");
    return element;
  };
  const action = (action: Action) => button(action.verb, say(lang, action.verb), () => act(action));
  let controls: HTMLElement[] = [];

  if (selection && "group" in selection) {
    const { group } = selection;
    const nodes = nodesOf(stage);
    for (const node of nodes) {
      const toggle = button(nameOf({ node }), named({ node }), () => select(toggled(selection, { node })));
      controls.push(Object.assign(toggle, { ariaPressed: String(group.includes(node)) }));
    }
    const apply = Object.assign(action({ verb: "partition", nodes: group }), { disabled: !group.length || group.length === nodes.length });
    controls.push(apply, button("group", say(lang, "cancel"), () => select(undefined)));
  } else {
    const messages = inFlight(stage);
    const party = stage.parties.find(({ address }) => selection && "party" in selection && nameOf(address) === nameOf(selection.party));
    const message = messages.find(({ id }) => selection && "message" in selection && id === selection.message);
    const node = party && nodeOf(party.address);
    controls.push(partyList(stage, party?.address, named, lang, select));
    controls.push(...entries.filter((entry) => entry.is_basic).map((entry) => button(entry.key, entry.full_label, () => choose(entry))));

    const options = messages.slice(0, LISTED_MESSAGES_MAX).map(({ id, kind, from, to, fate }) => {
      const text = `${kind} ${named(from)} → ${named(to)}${fate === "held" ? say(lang, "held") : ""}`;
      return html("option", { value: String(id), defaultSelected: id === message?.id }, text);
    });
    const list = html("select", { name: "messages", disabled: !messages.length, ariaLabel: say(lang, "messages") }, html("option", { value: "" }, say(lang, "message_count", messages.length)), ...options);
    list.setAttribute("part", "messages");
    list.onchange = () => select(list.value ? { message: Number(list.value) } : undefined);
    // The next step would replace the list while it is open.
    list.onpointerdown = pause;
    controls.push(list, button("group", say(lang, "group"), () => select({ group: node === undefined ? [] : [node] })));
    if (stage.cuts.length) controls.push(action({ verb: "heal" }));
  }

  controls = controls.filter((control) => control.ariaPressed || isAllowed(control.getAttribute("name") ?? "", allowed));
  if (undo) controls.push(Object.assign(button("undo", say(lang, "undo"), undo), { part: "button undo" }));
  replaceControls(bar, controls);
}
