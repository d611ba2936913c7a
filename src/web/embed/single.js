// Everything in one file: the element, and the cluster without a view as `lamplight.Cluster`. The same file is the worker
// that holds the engines, where a page may start one.

import "./lamplight.js";
import * as all from "./package.js";

if (typeof WorkerGlobalScope === "function") import("./engine-worker.js");
else globalThis.lamplight ??= all;
