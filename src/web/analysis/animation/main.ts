// The content of `<lamplight-animation>` in the share dialog. It is a bundle of its own, without the other tools.

import { hint } from "../controls.ts";
import { type View, readRun, say } from "../page.ts";
import { AnimationForm } from "./form.ts";

export function mount(host: HTMLElement): View {
  const { protocol, scenario, link } = readRun(host);
  const script = host.getAttribute("script") ?? undefined;
  const name = `${scenario === "custom" ? protocol : scenario.replace("/", "-")}-animation`;
  const form = new AnimationForm({ protocol, name, link, script, end: Number(host.getAttribute("end")) });
  const extent = script
    ? say("Plays the script's stops. If it has none, or you have changed the run, plays up to the current step.", "依次播放脚本的讲解点。若没有讲解点，或你已改动这次运行，则播放到当前这一步。")
    : say("Plays the run up to the current step, or its opening if you are at the start.", "从头播放到当前这一步；若当前位于起点，则播放开头的一段。");
  host.replaceChildren(hint(extent), form.element);
  // The run cannot change while the dialog is open.
  return { update() {}, close: () => form.cancel() };
}
