// What may throw or be refused in this or that browser, so that it never does on the way to the page's WebAssembly.

/** Fills the screen with the page, or no longer. Resolves to whether the browser let it. */
export async function full_screen() {
  try {
    if (document.fullscreenElement) await document.exitFullscreen();
    else await document.documentElement.requestFullscreen();
    return true;
  } catch {
    return false;
  }
}

/** Shows a failure above a tour's recording (`static/start.js`), and resolves to true when its button is pressed. Resolves to false without a recording. */
export async function retry_above_recording(text, label) {
  if (!(await globalThis.lamplightTourPreview)) return false;
  // After another failure, the same button keeps the focus.
  if (!document.querySelector(".failure")) {
    const banner = Object.assign(document.createElement("div"), { className: "failure", role: "alert" });
    banner.append(document.createElement("p"), Object.assign(document.createElement("button"), { type: "button", className: "strong", textContent: label }));
    document.querySelector(".preview").before(banner);
  }
  const [sentence, button] = document.querySelector(".failure").children;
  sentence.textContent = text;
  button.ariaDisabled = null;
  await new Promise((resolve) => button.addEventListener("click", resolve, { once: true }));
  button.ariaDisabled = "true";
  return true;
}

/** Resolves to the sentence of `copyFigure` in `src/web/embed/copy-figure.ts`, or to nothing if that cannot be loaded. */
export async function copy_figure(markup, protocol, lang) {
  try {
    const { copyFigure } = await import(new URL("embed/copy-figure.js", document.baseURI).href);
    return await copyFigure(markup, protocol, lang);
  } catch {
    return undefined;
  }
}

export function is_prevented(target, event) {
  return !target.dispatchEvent(new Event(event, { cancelable: true }));
}
