// The native inputs over a picture's command boxes. `src/web/ui/stage/command_box.rs` is the workbench's.

import type { Adjustment, Control, DisplayList } from "./display-list.ts";
import { html } from "./dom.ts";
import { place } from "./picture-inputs.ts";

// On a touch screen, Safari zooms into a field whose text is smaller than 16 px.
export const COMMAND_BOX_STYLE = `
.command-box { position: absolute; display: flex; box-sizing: border-box; overflow: hidden; border: 1.5px solid var(--lamplight-muted); border-radius: 9px; background: var(--lamplight-raised); direction: ltr; }
.command-box:focus-within { border-color: var(--lamplight-focus); outline: 1px solid var(--lamplight-focus); }
.command-box input { flex: 1; min-inline-size: 0; padding: 0 0 0 0.5rem; border: 0; outline: none; background: none; color: var(--lamplight-ink); font: 13px ui-monospace, monospace; }
@media (any-pointer: coarse) { .command-box input { font-size: 16px; } }
.command-box input:not([placeholder=""]) { font-family: inherit; }
.command-box button { min-inline-size: 44px; min-block-size: 0; padding: 0 0.4rem; border: 0; border-radius: 0; background: var(--lamplight-ink); color: var(--lamplight-paper); font-size: 13px; font-weight: 600; }
.command-box button + button { margin-inline-start: 1px; }
.command-box.is-stacked { flex-wrap: wrap; }
.command-box.is-stacked input { flex-basis: 100%; block-size: 48%; }
.command-box.is-stacked button { flex: 1; min-block-size: 0; block-size: 52%; }
@media print { .command-box { display: none; } }
`;

/** Sends a command, and resolves to whether it was accepted. */
type Send = (control: Control, command: string) => Promise<boolean>;

/** Changes a setting of the picture, and resolves to whether that was accepted. */
type Adjust = (adjustment: Adjustment) => Promise<boolean>;

/** Shows the suggestion until the reader types. Their text stays until it is accepted. */
class CommandBox {
  readonly #input = html("input", { type: "text", name: "command", autocomplete: "off", autocapitalize: "off", spellcheck: false, enterKeyHint: "send" });
  readonly #button = html("button", { type: "submit" });
  readonly #second = html("button", { type: "submit" });
  readonly element = html("form", { className: "command-box", noValidate: true }, this.#input, this.#button);
  #control: Control | undefined;
  #isEdited = false;

  constructor(send: Send, adjust: Adjust) {
    this.element.setAttribute("part", "command");
    const setText = (setting: string, isFinal: boolean) => adjust({ setting, value: { text: this.#input.value }, is_final: isFinal });
    this.#input.oninput = () => {
      this.#isEdited = true;
      this.#input.setCustomValidity("");
      if (this.#control?.live) void setText(this.#control.live.setting, false);
    };
    // The reader types in place of a suggestion or a key, but may return to their own command to correct it.
    this.#input.onfocus = () => {
      if (this.#control?.live || this.#input.value === this.#control?.suggestion) this.#input.select();
    };
    // A press here must not start a partition line.
    this.element.onpointerdown = (event) => {
      event.stopPropagation();
    };
    this.element.onsubmit = async (event) => {
      event.preventDefault();
      if (!this.#control || !this.#validate(this.#control)) return;
      const { live, buttons } = this.#control;
      const { before, after } = buttons[event.submitter === this.#second ? 1 : 0];
      const command = before + this.#input.value.trim() + after;
      // A phone's keyboard would cover the result.
      if (matchMedia("(pointer: coarse)").matches) this.#input.blur();
      this.#isEdited = !(await (live?.is_setting ? setText(live.setting, true) : send(this.#control, command)));
      if (!this.#isEdited) this.#suggest(this.#control.suggestion);
    };
  }

  /** The browser's own message would be in the browser's language. */
  #validate({ format, label }: Control): boolean {
    this.#input.setCustomValidity("");
    if (!this.#input.checkValidity()) this.#input.setCustomValidity(format?.hint.length ? format.hint : label);
    return this.#input.reportValidity();
  }

  show(control: Control, unit: number): void {
    if (this.#control?.live?.has_text && !control.live?.has_text) this.#isEdited = false;
    this.#control = control;
    const { label, format, buttons: [first, ...others], live, suggestion } = control;
    place(this.element, control, unit);
    this.#input.placeholder = live?.placeholder ?? "";
    const { pattern = ".*", hint = "", keyboard = "text" } = format ?? {};
    Object.assign(this.#input, { ariaLabel: label, required: Boolean(format), pattern, title: hint, inputMode: keyboard });
    this.#button.textContent = first.label;
    this.#second.textContent = others.at(0)?.label ?? "";
    if (others.length === 0) this.#second.remove();
    else if (!this.#second.parentNode) this.element.append(this.#second);
    this.element.classList.toggle("is-stacked", control.is_stacked);
    if (!this.#isEdited && this.#input.value !== suggestion) this.#suggest(suggestion);
  }

  #suggest(text: string): void {
    this.#input.value = text;
    if (this.#input.matches(":focus")) this.#input.select();
  }
}

export class CommandBoxes {
  readonly #container: HTMLElement;
  readonly #send: Send;
  readonly #adjust: Adjust;
  /** By client. */
  readonly #boxes = new Map<number, CommandBox>();

  constructor(container: HTMLElement, send: Send, adjust: Adjust) {
    this.#container = container;
    this.#send = send;
    this.#adjust = adjust;
  }

  /** A box that stays keeps its element, and so the focus. */
  show({ controls = [], width }: DisplayList): void {
    for (const [client, { element }] of this.#boxes) {
      if (controls.some((control) => control.client === client)) continue;
      element.remove();
      this.#boxes.delete(client);
    }
    for (const control of controls) {
      const box = this.#boxes.get(control.client) ?? new CommandBox(this.#send, this.#adjust);
      this.#boxes.set(control.client, box);
      box.show(control, this.#container.offsetWidth / width);
      if (!box.element.parentNode) this.#container.append(box.element);
    }
  }
}
