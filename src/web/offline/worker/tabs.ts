// Remembers which build each tab runs, so that a tab keeps getting the files of that build after a deployment.
// The table is stored, because browsers stop and replace service workers while tabs stay open.

import type { Stamp } from "../protocol.ts";
import { CACHE_PREFIX, urlOf, worker } from "./scope.ts";

/** Above this size, the oldest entries of closed clients are dropped. */
const CLIENTS_MAX = 200;

export const TABS_CACHE = `${CACHE_PREFIX}tabs`;
const TABS_URL = urlOf("offline.js?tabs");

export interface Tab extends Stamp {
  /** The client id of the window. A dedicated worker shares its window's entry. */
  window: string;
}

let table: Promise<Map<string, Tab>> | undefined;

function load() {
  table ??= caches
    .match(TABS_URL, { cacheName: TABS_CACHE })
    .then(async (response) => new Map<string, Tab>(await response?.json()))
    .catch(() => new Map());
  return table;
}

export const tabOf = async (clientId: string) => (await load()).get(clientId);

export async function setTab(clientId: string, tab: Tab) {
  if (!clientId) return;
  const tabs = await load();
  tabs.set(clientId, tab);
  try {
    if (tabs.size > CLIENTS_MAX) {
      const open = new Set((await worker.clients.matchAll({ type: "all" })).map(({ id }) => id));
      for (const id of [...tabs.keys()].slice(0, CLIENTS_MAX / 2)) if (!open.has(id)) tabs.delete(id);
    }
    await (await caches.open(TABS_CACHE)).put(TABS_URL, new Response(JSON.stringify([...tabs])));
  } catch {
    // Without storage, the table lasts as long as this worker runs.
  }
}
