// @ts-check
// Runs in each page of a site that is still being built (`site.mjs`). It says what the page is waiting for, shows a failed
// build's error, and brings in each new build. It is a classic script, so that it runs before the workbench asks for an engine.

/* global document, location, DOMParser, addEventListener */

(() => {
  const POLL_MS = 400;
  const WORDS = {
    building: ["{0} is still being built. It will open here when it is ready.", "{0} 仍在构建，完成后会自动打开。"],
    absent: ["{0} is not part of this build. Run the command again without FAMILY.", "本次构建不包含 {0}。请去掉 FAMILY 后重新运行命令。"],
    failed: ["The build failed. This page is from the last good build.", "构建失败。当前页面来自上一次成功的构建。"],
    stopped: ["The server has stopped. Start it again to build {0}.", "服务器已停止。重新启动后会继续构建 {0}。"],
  };
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const notice = Object.assign(document.createElement("aside"), { className: "build-notice", ariaLive: "polite" });
  let revision = Number(script.dataset.revision);
  /** The protocol that the workbench last asked for. @type {{ protocol: string, resolve: () => void, isWaiting: boolean } | undefined} */
  let asked;
  /** The family that the server was last asked to build first. @type {string | undefined} */
  let preferred;
  let shown = "";

  /** @type {(protocol: string | undefined, page?: Document) => string | null | undefined} */
  const engineOf = (protocol, page = document) => page.getElementById(`engine-${protocol}`)?.getAttribute("href");
  /** @type {(path: string) => Promise<import("./site.mjs").Status>} */
  const ask = async (path) => (await fetch(new URL(path, script.src))).json();
  const fetchPage = async () => new DOMParser().parseFromString(await (await fetch(location.href)).text(), "text/html");
  /** This page before its scripts changed it. */
  const original = fetchPage().catch(() => undefined);

  /** @type {(protocol: string) => Promise<void>} */
  const lamplightEngineBuilt = (protocol) =>
    new Promise((resolve) => {
      asked = { protocol, resolve, isWaiting: !engineOf(protocol) };
      if (!asked.isWaiting) resolve();
    });
  Object.assign(globalThis, { lamplightEngineBuilt });
  // Another scenario of the open protocol needs no engine, so the workbench does not ask again.
  const stopWaiting = () => asked && (asked.isWaiting = false);
  addEventListener("hashchange", stopWaiting);
  addEventListener("change", ({ target }) => /** @type {Element} */ (target).closest(".scenario, .protocol-picker") && stopWaiting(), true);

  /**
   * What the page shows and the site lacks.
   * @param {import("./site.mjs").Status} status
   */
  function findMissing({ familyOf, built }) {
    const lesson = document.querySelector("[data-needs-family]")?.getAttribute("data-needs-family");
    if (lesson) return { family: lesson, title: document.querySelector("h1")?.textContent ?? lesson };
    const protocols = asked?.isWaiting ? [asked.protocol] : [];
    for (const figure of document.querySelectorAll("lamplight-cluster")) {
      const [protocol] = (figure.getAttribute("scenario") ?? figure.getAttribute("protocol") ?? "").split("/");
      if (!familyOf[protocol] || built.includes(familyOf[protocol])) continue;
      // The element would call the protocol unknown.
      figure.classList.add("is-not-built");
      protocols.push(protocol);
    }
    const [protocol] = protocols;
    return protocol ? { family: familyOf[protocol], title: protocol } : undefined;
  }

  /** @type {(key?: keyof typeof WORDS, title?: string, output?: string) => void} */
  function show(key, title = "", output = "") {
    const { lang, dataset } = document.documentElement;
    const isChinese = (document.querySelector(".skeleton") ? dataset.loading : lang)?.startsWith("zh");
    const text = key ? WORDS[key][isChinese ? 1 : 0].replace("{0}", () => `“${title}”`) : "";
    if (shown === text + output) return;
    shown = text + output;
    if (output) {
      const details = Object.assign(document.createElement("details"), { open: true });
      details.append(Object.assign(document.createElement("summary"), { textContent: text }));
      details.append(Object.assign(document.createElement("pre"), { textContent: output, tabIndex: 0 }));
      notice.replaceChildren(details);
    } else {
      notice.textContent = text;
    }
  }

  /** Brings in a build that added families, or repeated the runs after an edit. It keeps the reader's place where it can. */
  async function update() {
    const page = await fetchPage();
    const systems = page.querySelector(".systems");
    const engine = engineOf(asked?.protocol);
    const hasChanged = page.body.innerHTML !== (await original)?.body.innerHTML || (engine && engine !== engineOf(asked?.protocol, page));
    if (systems) document.querySelector(".systems")?.replaceWith(systems);
    else if (hasChanged || document.querySelector("[data-needs-family], .is-not-built")) location.reload();
    const links = "link[rel=engine], link[rel=help], link[rel=tour]";
    for (const link of document.querySelectorAll(links)) link.remove();
    document.head.append(...page.querySelectorAll(links));
  }

  async function follow() {
    // The workbench empties the body.
    document.documentElement.append(notice);
    /** @type {import("./site.mjs").Status | undefined} */
    let status;
    for (;;) {
      try {
        status = await ask("status.json");
        if (status.edition !== Number(script.dataset.edition)) return location.reload();
        if (status.revision !== revision) await update();
        revision = status.revision;
        // The workbench has its own message for a protocol that no build has.
        if (asked && (engineOf(asked.protocol) || !status.familyOf[asked.protocol])) {
          asked.isWaiting = false;
          asked.resolve();
        }
        const missing = findMissing(status);
        if (status.error) show("failed", "", status.error);
        else show(missing && ([...status.built, ...status.pending].includes(missing.family) ? "building" : "absent"), missing?.title);
        if (missing && missing.family !== preferred) await ask(`wanted/${missing.family}`);
        preferred = missing?.family;
        if (status.isFinal) return Object.assign(globalThis, { lamplightEngineBuilt: undefined });
      } catch {
        const missing = status && findMissing(status);
        show(missing && "stopped", missing?.title);
      }
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }
  addEventListener("DOMContentLoaded", follow);
})();
