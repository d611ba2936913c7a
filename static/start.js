// Starts the page. It is a file of its own because the content security policy allows no inline script, and
// it reads both addresses from the document because their names change with their content.

// `src/tools/site/build-site.mjs` bundles these imports.
import "../src/web/analysis/loader.ts";
import "../src/tools/history/page/element.ts";
import { addressWith } from "../src/web/embed/address.ts";
import { previewTour } from "../src/web/embed/tour-preview.ts";
import { deliverDroppedFile } from "../src/web/lesson/dropped-file.ts";
import { workOffline } from "../src/web/offline/page.ts";

// Whoever is on the way to the first page (`early.js`) needs nothing of this one.
if (document.documentElement.dataset.start === "elsewhere") await new Promise(() => {});

// The workbench opens the tour in any case. If it cannot, it leaves the recording in place (`src/web/ui/static/browser.js`).
globalThis.lamplightTourPreview = previewTour().catch(() => false);

const address = (id) => document.getElementById(id).href;

// The page empties the body when it mounts, so the messages are taken out of the document beforehand.
const [failure, stopped] = ["start-failure", "stopped"].map((id) => document.getElementById(id).content);

/** Makes the buttons of a message work: the same run again, or none that was open before. */
function arm(message) {
  for (const button of message.querySelectorAll("[data-restart]")) {
    button.addEventListener("click", () => {
      if (button.dataset.restart === "afresh") {
        try {
          localStorage.removeItem("lamplight.run");
        } catch {
          // Then there is nothing that would be opened again.
        }
        history.replaceState(null, "", addressWith({ hash: "" }));
      }
      location.reload();
    });
  }
  return message;
}

/** Resolves when the page stands in the place of what was painted while it loaded. */
async function shown() {
  while (document.querySelector(".skeleton")) await new Promise((resolve) => setTimeout(resolve, 100));
}

let isRunning = false;

/** Whether an error ended the WebAssembly: a panic, or an error that went through it and left it half-way. */
const isEnd = (error) =>
  error instanceof WebAssembly.RuntimeError || /\.wasm\b|wasm-function/.test(error?.stack ?? "");

/** The page has stopped: says so, and how to go on. What was on the screen stays, and cannot be pressed any more. */
function stop(error) {
  if (!isRunning || !isEnd(error)) return;
  isRunning = false;
  for (const dialog of document.querySelectorAll("dialog[open]")) dialog.close();
  for (const part of document.body.children) part.inert = true;
  document.body.prepend(arm(stopped));
  document.querySelector(".stopped button").focus();
}

addEventListener("error", ({ error }) => stop(error));
addEventListener("unhandledrejection", ({ reason }) => stop(reason));

try {
  const page = await import(address("glue"));
  await page.default({ module_or_path: address("wasm") });
  isRunning = true;
  shown().then(workOffline);
  // Where storage is blocked, the first page has kept no file.
  shown().then(deliverDroppedFile).catch(() => {});
  if (/[?&](challenge|goal)=/.test(location.search)) import("./learn/goal-bar.js").catch(() => {});
} catch (error) {
  await globalThis.lamplightTourPreview;
  const stage = document.querySelector(".skeleton-stage");
  if (stage) stage.replaceWith(arm(failure));
  else document.body.append(arm(failure));
  throw error;
}
