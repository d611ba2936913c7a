// Handles the requests of pages: to store a visit, and to download the whole site.

import { forEachPooled } from "../pool.ts";
import type { Calls, Manifest, Reply, Visit } from "../protocol.ts";
import { essentials, findBuild, firstComplete, missingFrom, olderBuilds, prune, recordCurrent, storedPage } from "./builds.ts";
import { save } from "./files.ts";
import { current, isPage, lists, pathOf, worker } from "./scope.ts";
import { setTab } from "./tabs.ts";

/** What a visited page needs: the files that it loaded, and those that its workers or its later steps load. */
function filesOf(build: Manifest, { page, urls, protocols }: Visit) {
  const paths = urls.map(pathOf).filter((path): path is string => path !== undefined && lists(build, path) && !isPage(path));
  const used = Object.entries(build.protocols).filter(([name]) => protocols.includes(name));
  const isWorkbench = page === "index.html";
  for (const [, { engine, source }] of used) paths.push(...engine, ...(isWorkbench ? source : []));
  const companions = isWorkbench ? /^snippets\// : /^embed\/(engine-worker|part-\w+)\.js$/;
  if (used.length) paths.push(...Object.keys(build.files).filter((path) => companions.test(path)));
  return new Set(paths);
}

function callsFor(event: ExtendableMessageEvent): Calls {
  return {
    async visit(visit) {
      const { id } = event.source as Client;
      await setTab(id, { build: visit.build, page: visit.page, window: id });
      // A forced reload bypasses the worker until the worker claims the page.
      await worker.clients.claim();
      await prune();
      const build = await findBuild(visit.build);
      if (!build) return false;
      await recordCurrent();
      await forEachPooled(filesOf(build, visit), (path) => save(event, build, path));
      // The page comes last, so that it does not hide a working copy of an earlier build if a file failed.
      await save(event, build, visit.page);
      // A first visit reaches the welcome page through the site's own address.
      if (visit.page.startsWith("welcome.") && !(await storedPage("index.html"))) await save(event, build, "index.html");
      return true;
    },

    async status() {
      await recordCurrent();
      await prune();
      const sizeOf = (path: string) => current.files[path][1];
      const missing = (await missingFrom(current)).sort((a, b) => Number(isPage(a)) - Number(isPage(b)));
      return {
        bytes: essentials(current).reduce((total, path) => total + sizeOf(path), 0),
        missing: missing.map((path) => ({ path, bytes: sizeOf(path) })),
        hasOlder: Boolean(await firstComplete(await olderBuilds())),
      };
    },

    async save(path) {
      if (!lists(current, path)) throw new RangeError(`${path} is not a file of this site.`);
      await save(event, current, path);
    },

    activate: () => worker.skipWaiting(),
  };
}

export async function handleMessage(event: ExtendableMessageEvent) {
  const calls = callsFor(event);
  const { name, argument } = (event.data ?? {}) as { name: keyof Calls; argument: never };
  if (!Object.hasOwn(calls, name)) return;
  const reply: Reply<unknown> = await calls[name](argument).then(
    (value) => ({ value }),
    (error: Error) => ({ error: error.name }),
  );
  event.ports[0]?.postMessage(reply);
}
