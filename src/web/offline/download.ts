// "Download everything for offline use" on the list of lessons. The section's data attributes hold the messages.

import { call, connect, serviceWorkers } from "./page.ts";
import { forEachPooled } from "./pool.ts";
import type { Status } from "./protocol.ts";

const sum = (files: Status["missing"]) => files.reduce((total, { bytes }) => total + bytes, 0);
const megabytes = (bytes: number) => Math.max(bytes / 1e6, 0.1).toFixed(1);

export function offerDownload(section: HTMLElement) {
  const button = section.querySelector("button");
  const bar = section.querySelector("progress");
  const message = section.querySelector("[role=status]");
  if (!button || !bar || !message) return;
  const label = button.textContent;
  const say = (key: string, value = "") => (message.textContent = section.dataset[key]?.replace("{0}", value) ?? "");
  const container = serviceWorkers();
  section.hidden = false;
  if (!container) {
    button.hidden = true;
    say("unavailable");
    return;
  }

  let isBusy = false;
  let hasFailed = false;
  const show = ({ missing, hasOlder }: Status) => {
    if (missing.length) say(hasOlder ? "outdated" : "remaining", megabytes(sum(missing)));
    else say("complete");
  };
  const refresh = async () => {
    const status = container.controller && (await call(await connect(), "status", undefined));
    if (status && !isBusy && !hasFailed) show(status);
  };
  container.addEventListener("controllerchange", () => refresh().catch(() => {}));
  refresh().catch(() => {});

  const download = async () => {
    const worker = await connect({ update: true });
    const { bytes, missing } = await call(worker, "status", undefined);
    bar.max = bytes;
    bar.value = bytes - sum(missing);
    await forEachPooled(missing, async (file) => {
      await call(worker, "save", file.path);
      bar.value += file.bytes;
    });
    // Asks the browser not to evict the download when space is short. A refusal changes nothing else.
    navigator.storage?.persist?.().catch(() => {});
    show(await call(worker, "status", undefined));
  };
  const setBusy = (value: boolean) => {
    isBusy = value;
    bar.hidden = !value;
    // Unlike `disabled`, this keeps the keyboard focus on the button.
    button.setAttribute("aria-disabled", String(value));
  };
  button.addEventListener("click", async () => {
    if (isBusy) return;
    setBusy(true);
    bar.removeAttribute("value");
    say("downloading");
    try {
      await download();
      hasFailed = false;
    } catch (error) {
      hasFailed = true;
      say(error instanceof DOMException && error.name === "QuotaExceededError" ? "full" : "failed");
    }
    button.textContent = hasFailed ? (section.dataset.retry ?? label) : label;
    setBusy(false);
  });
}
