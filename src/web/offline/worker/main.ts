// The service worker, bundled as `offline.js`. That URL must not change: installed workers look for their update there.
// Installation downloads nothing. docs/reference/OFFLINE.md describes what is stored and for how long.

import { prune, recordCurrent } from "./builds.ts";
import { handleMessage } from "./calls.ts";
import { registerRoutes } from "./routes.ts";
import { worker } from "./scope.ts";

// Taking over at once is safe, because each tab keeps the files of its own build.
worker.addEventListener("install", () => void worker.skipWaiting());
worker.addEventListener("activate", (event) => event.waitUntil(worker.clients.claim().then(prune).then(recordCurrent)));
worker.addEventListener("message", (event) => event.waitUntil(handleMessage(event)));
registerRoutes();
