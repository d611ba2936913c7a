// Fetches and stores the files of a build with Workbox's strategies.

import type { WorkboxPlugin } from "workbox-core";
import { CacheFirst, NetworkFirst } from "workbox-strategies";
import type { Manifest } from "../protocol.ts";
import { borrow, cacheNameOf, storable, stored } from "./builds.ts";
import { current, isHashed, isPage, largestPoster, lists, urlOf } from "./scope.ts";
import { isFileOf, isHtml } from "./verify.ts";

/** How long the network may take before a stored copy is used. */
export const NETWORK_TIMEOUT_SECONDS = 5;

/** Shorter than the time after which browsers stop a service worker. */
const SAVE_MS_MAX = 240_000;

/** Ignores the query, stores only verified content, and turns an HTML fallback into a 404. */
function verified(build: Manifest, path: string): WorkboxPlugin {
  return {
    cacheKeyWillBeUsed: async () => urlOf(path),
    cachedResponseWillBeUsed: async ({ cachedResponse }) => cachedResponse ?? (isPage(path) ? undefined : borrow(build, path)),
    cacheWillUpdate: async ({ response }) => ((await isFileOf(build, path, response)) ? storable(response) : null),
    fetchDidSucceed: async ({ response }) => (!isPage(path) && response.ok && (await isHtml(response)) ? new Response(null, { status: 404 }) : response),
    handlerDidError: async () => stored(build, largestPoster(path)),
  };
}

/** Takes the file from the HTTP cache, however old, and from the host if `accepts` rejects that copy. */
function viaHttpCache(path: string, accepts: (response: Response) => Promise<boolean>, signal?: AbortSignal): WorkboxPlugin {
  // Links to the workbench omit its file's name, so that is how the HTTP cache knows it.
  const cached = urlOf(path === "index.html" ? "" : path);
  return {
    requestWillFetch: async () => new Request(cached, { cache: "force-cache", signal }),
    fetchDidSucceed: async ({ response }) => ((await accepts(response)) ? response : fetch(urlOf(path), { cache: "reload", signal })),
  };
}

/** Asks the host even if the HTTP cache has a fresh copy, which may belong to an earlier build than the page. */
const revalidated: WorkboxPlugin = { requestWillFetch: async ({ request }) => new Request(request, { cache: "no-cache" }) };

/** Keeps the browser's memory cache from reusing a file with a fixed name for a page of another build. */
const notReused: WorkboxPlugin = {
  async handlerWillRespond({ response }) {
    if (response.status !== 200) return response;
    const copy = storable(response);
    copy.headers.set("Cache-Control", "no-cache");
    return copy;
  },
};

/** Answers a request for a file. `build` is the requesting tab's, if that is known. */
export function respondWithFile(event: FetchEvent, path: string, build: Manifest | undefined) {
  const target = build ?? current;
  const cacheName = cacheNameOf(target.id);
  const verify = verified(target, path);
  if (isHashed(path)) {
    // The name identifies the content, so an engine can stream to the compiler while its digest is computed.
    const source = viaHttpCache(path, async (response) => response.ok && !(await isHtml(response)));
    return new CacheFirst({ cacheName, plugins: [source, verify] }).handle(event);
  }
  if (build && lists(build, path)) {
    const source = viaHttpCache(path, (response) => isFileOf(build, path, response));
    return new CacheFirst({ cacheName, plugins: [source, verify, notReused] }).handle(event);
  }
  return new NetworkFirst({ cacheName, plugins: [revalidated, verify, notReused], networkTimeoutSeconds: NETWORK_TIMEOUT_SECONDS }).handle(event);
}

/** Stores a file unless it is stored already. Throws if the host does not deliver it. */
export async function save(event: ExtendableEvent, build: Manifest, path: string) {
  if (await stored(build, path)) return;
  const plugins = [viaHttpCache(path, (response) => isFileOf(build, path, response), AbortSignal.timeout(SAVE_MS_MAX)), verified(build, path)];
  await Promise.all(new CacheFirst({ cacheName: cacheNameOf(build.id), plugins }).handleAll({ event, request: urlOf(path) }));
  if (!(await stored(build, path))) throw new Error(`The host did not deliver ${path} of build ${build.id}.`);
}
