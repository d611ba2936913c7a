// The page's side of offline use: registers the service worker and tells it what the page has used.

import { type Calls, type Outdated, type Reply, readStamp } from "./protocol.ts";

/** Browsers stop a service worker that takes longer than this for one request. */
const REPLY_MS_MAX = 300_000;

/** A new worker that has waited this long is asked to activate. */
const WAITING_MS_MAX = 2_000;

/** The build from which this tab last reloaded itself. */
const RELOADED_KEY = "lamplight.reloaded";

const stamp = readStamp(document.querySelector<HTMLMetaElement>("meta[name=lamplight-build]")?.content ?? "");

/** Undefined without HTTPS, in a sandboxed frame, and where storage is blocked (registering would log an error there). */
export function serviceWorkers(): ServiceWorkerContainer | undefined {
  try {
    return stamp && localStorage.length >= 0 ? navigator.serviceWorker : undefined;
  } catch {
    return undefined;
  }
}

/** Registers this site's worker, and returns it once it is active. `update` first checks the host for a newer one. */
export async function connect({ update = false } = {}): Promise<ServiceWorker> {
  const root = "../".repeat((stamp?.page ?? "").split("/").length - 1);
  // `ready` is not used, because it may belong to another site on the origin.
  const registration = await serviceWorkers()?.register(`${root}offline.js`, { updateViaCache: "none" });
  if (!registration) throw new Error("Service workers are unavailable.");
  if (update) await registration.update().catch(() => {});
  const newest = registration.installing ?? registration.waiting;
  while (newest && newest.state !== "activated" && newest.state !== "redundant") {
    // In Chromium, a request that arrives while the old worker stops restarts it, and the new one then waits for minutes.
    const timer = setTimeout(() => newest.state === "installed" && call(newest, "activate", undefined).catch(() => {}), WAITING_MS_MAX);
    await new Promise((resolve) => newest.addEventListener("statechange", resolve, { once: true }));
    clearTimeout(timer);
  }
  if (!registration.active) throw new Error("The service worker could not be installed.");
  return registration.active;
}

/** Calls a method of the worker. A failure keeps its name, such as `QuotaExceededError`. */
export function call<Name extends keyof Calls>(worker: ServiceWorker, name: Name, argument: Parameters<Calls[Name]>[0]) {
  type Result = Awaited<ReturnType<Calls[Name]>>;
  return new Promise<Result>((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    const finish = (reply: Reply<Result>) => {
      clearTimeout(timer);
      worker.removeEventListener("statechange", onStateChange);
      port1.close();
      if ("error" in reply) reject(new DOMException(`The service worker failed to handle "${name}".`, reply.error));
      else resolve(reply.value);
    };
    const onStateChange = () => worker.state === "redundant" && finish({ error: "AbortError" });
    const timer = setTimeout(finish, REPLY_MS_MAX, { error: "TimeoutError" });
    port1.onmessage = ({ data }) => finish(data);
    worker.addEventListener("statechange", onStateChange);
    worker.postMessage({ name, argument }, [port2]);
    onStateChange();
  });
}

/** The protocols that the page names. Engines load in workers, so the page's resource timeline does not list them. */
function protocols(): string[] {
  // A figure with a recording downloads no engine until its reader needs one.
  const needsEngine = (element: Element) => !element.hasAttribute("data-recordings") || Boolean((element as { state?: () => unknown }).state?.());
  const scenarios = [...document.querySelectorAll("lamplight-cluster[scenario], article [data-scenario]")]
    .filter(needsEngine)
    .map((element) => element.getAttribute("scenario") ?? element.getAttribute("data-scenario") ?? "");
  const picked = document.querySelector<HTMLSelectElement>(".protocol-picker select")?.value;
  return [...scenarios.map((id) => id.split("/")[0]), ...(picked ? [picked] : [])];
}

/** Reloads into the deployed build, at most once per build. The workbench keeps its run in the URL. */
function reloadWhenOutdated(container: ServiceWorkerContainer, build: string) {
  // The run that the reader last asked for. The workbench restores its previous URL when an engine fails to load.
  let wanted: string | undefined;
  window.addEventListener("hashchange", ({ newURL }) => (wanted = newURL));
  const onInput = ({ target }: Event) => {
    const isPicker = target instanceof HTMLSelectElement && target.closest(".protocol-picker");
    const scenarios = isPicker ? document.getElementById(`engine-${target.value}`)?.dataset.scenarios : undefined;
    wanted = scenarios && `#${scenarios.split(" ")[0]}`;
  };
  for (const type of ["change", "drop", "paste"]) addEventListener(type, onInput, true);
  container.addEventListener("message", ({ data }: MessageEvent<Outdated | undefined>) => {
    if (data?.lamplight !== "outdated" || sessionStorage.getItem(RELOADED_KEY) === build) return;
    sessionStorage.setItem(RELOADED_KEY, build);
    if (wanted && stamp?.page === "index.html" && data.path.startsWith("engine-")) history.pushState(null, "", wanted);
    location.reload();
  });
}

/** Makes this page available offline, and sets `data-offline="saved"` on the root element when it is. */
export function workOffline() {
  const container = serviceWorkers();
  if (!container || !stamp) return;
  reloadWhenOutdated(container, stamp.build);
  // A first visit may download its files a second time, which a reader who saves data does not want.
  const { connection } = navigator as { connection?: { saveData?: boolean } };
  if (connection?.saveData && !container.controller) return;

  const used = new Set(protocols());
  const report = async () => {
    const worker = await connect();
    for (const protocol of protocols()) used.add(protocol);
    const icons = [...document.querySelectorAll<HTMLLinkElement>("link[rel=icon]")].map(({ href }) => href);
    const urls = [...performance.getEntriesByType("resource").map(({ name }) => name), ...icons];
    if (await call(worker, "visit", { ...stamp, urls, protocols: [...used] })) document.documentElement.dataset.offline = "saved";
    // A newer worker causes `controllerchange`.
    else await connect({ update: true });
  };
  let last = Promise.resolve();
  let isQueued = false;
  const schedule = () => {
    if (isQueued) return;
    isQueued = true;
    last = last
      .then(() => {
        isQueued = false;
        return report();
      })
      // The page works online regardless, and the next visit tries again.
      .catch(() => {});
  };
  const start = () => {
    container.addEventListener("controllerchange", schedule);
    addEventListener("online", schedule);
    for (const type of ["change", "ready"]) addEventListener(type, () => protocols().some((protocol) => !used.has(protocol)) && schedule(), true);
    // Requests that began before the worker took control may finish after the first report.
    new PerformanceObserver((list) => {
      if ((list.getEntries() as PerformanceResourceTiming[]).some(({ workerStart }) => !workerStart)) schedule();
    }).observe({ type: "resource" });
    schedule();
  };
  if (document.readyState === "complete") start();
  else addEventListener("load", start, { once: true });
}
