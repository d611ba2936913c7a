// The stored builds. Each has one cache, which holds its manifest and those of its files that were used or downloaded.

import type { Manifest } from "../protocol.ts";
import { CACHE_PREFIX, current, isHashed, isPage, largestPoster, lists, urlOf, worker } from "./scope.ts";
import { isFileOf, isHtml } from "./verify.ts";
import { TABS_CACHE, tabOf } from "./tabs.ts";

/** How many builds are kept only because tabs of them are open. */
const OPEN_BUILDS_MAX = 3;

const BUILD_PREFIX = `${CACHE_PREFIX}build `;
const MANIFEST_URL = urlOf("offline.js?manifest");

export const cacheNameOf = (id: string) => BUILD_PREFIX + id;

export const stored = (build: Manifest, path: string) => caches.match(urlOf(path), { cacheName: cacheNameOf(build.id) });

/** The caches that hold files, newest first. A cache that an earlier worker left may have no manifest. */
async function cacheNames() {
  return (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX) && name !== TABS_CACHE).reverse();
}

export async function findBuild(id: string): Promise<Manifest | undefined> {
  return id === current.id ? current : (await caches.match(MANIFEST_URL, { cacheName: cacheNameOf(id) }))?.json();
}

/** The stored builds other than the current one, newest first. */
export async function olderBuilds() {
  const ids = (await cacheNames()).filter((name) => name.startsWith(BUILD_PREFIX)).map((name) => name.slice(BUILD_PREFIX.length));
  const builds = await Promise.all(ids.filter((id) => id !== current.id).map(findBuild));
  return builds.filter((build) => build !== undefined);
}

/** Stores the manifest, from which later workers learn this build. */
export async function recordCurrent() {
  const cache = await caches.open(cacheNameOf(current.id));
  if (!(await cache.match(MANIFEST_URL))) await cache.put(MANIFEST_URL, new Response(JSON.stringify(current)));
}

/** A copy to store. A redirected response cannot answer a navigation, and `Vary` could make lookups miss. */
export function storable(response: Response) {
  const headers = new Headers(response.headers);
  for (const name of ["Vary", "Content-Encoding", "Content-Length"]) headers.delete(name);
  return new Response(response.body, { headers });
}

/** Finds a file in the cache of another build, and copies it to this one's, so that an update downloads only what changed. */
export async function borrow(build: Manifest, path: string) {
  for (const cacheName of await cacheNames()) {
    const response = await caches.match(urlOf(path), { cacheName, ignoreVary: true });
    if (!response) continue;
    if (await isFileOf(build, path, response)) {
      const cache = await caches.open(cacheNameOf(build.id));
      // The file can be served even if there is no room for the copy.
      await cache.put(urlOf(path), storable(response.clone())).catch(() => {});
      return response;
    }
    if (isHashed(path) && !lists(build, path) && !(await isHtml(response))) return response;
  }
  return undefined;
}

/** The files that make a build complete. */
export const essentials = (build: Manifest) => Object.keys(build.files).filter((path) => path === largestPoster(path));

async function storedPaths(build: Manifest) {
  const name = cacheNameOf(build.id);
  const requests = (await caches.has(name)) ? await (await caches.open(name)).keys() : [];
  const urls = new Set(requests.map(({ url }) => url));
  return new Set(Object.keys(build.files).filter((path) => urls.has(urlOf(path))));
}

export async function missingFrom(build: Manifest) {
  const paths = await storedPaths(build);
  return essentials(build).filter((path) => !paths.has(path));
}

export async function firstComplete(builds: Manifest[]) {
  for (const build of builds) if (!(await missingFrom(build)).length) return build;
  return undefined;
}

/** The stored copy of a page. A complete build is preferred to a newer, partial one, so that a download stays usable as a whole. */
export async function storedPage(page: string) {
  const builds = [current, ...(await olderBuilds())];
  const complete = builds.length > 1 ? await firstComplete(builds) : undefined;
  for (const build of complete ? [complete, ...builds] : builds) {
    const response = await stored(build, page);
    if (response) return response;
  }
  return undefined;
}

/** Deletes every build except the current one, the previous one that was visited, the newest complete one, and those of open tabs. */
export async function prune() {
  const names = await cacheNames();
  if (names.every((name) => name === cacheNameOf(current.id))) return;
  const older = await olderBuilds();
  const tabs = await Promise.all((await worker.clients.matchAll()).map(({ id }) => tabOf(id)));
  const kept = older.filter(({ id }) => tabs.some((tab) => tab?.build === id)).slice(0, OPEN_BUILDS_MAX);
  const complete = await firstComplete([current, ...older]);
  if (complete) kept.push(complete);
  // A complete build supersedes all earlier ones.
  for (const build of complete === current ? [] : older) {
    if (![...(await storedPaths(build))].some(isPage)) continue;
    kept.push(build);
    break;
  }
  const keptNames = new Set([current, ...kept].map(({ id }) => cacheNameOf(id)));
  // A tab that has not identified itself may need a cache that has no manifest.
  const hasUnknownTab = tabs.includes(undefined);
  for (const name of names) {
    if (!keptNames.has(name) && (name.startsWith(BUILD_PREFIX) || !hasUnknownTab)) await caches.delete(name);
  }
}
