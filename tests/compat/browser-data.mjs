// Reads what release e7be67d1 saved in a browser, and describes a run in the terms in which that data records it.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const storedPath = (path) => fileURLToPath(new URL(`stored/e7be67d1/browser/${path}`, import.meta.url));
export const storedText = (path) => readFileSync(storedPath(path), "utf8");
export const storedJson = (path) => JSON.parse(storedText(path));

/** The step, the time, the crashed nodes and each client's last result, from a `Cluster`'s place and facts. */
export function describeRun({ step, now_us }, facts) {
  const nodes = Object.entries(facts).filter(([name]) => /^n\d+$/.test(name));
  const clients = Object.entries(facts).filter(([name, { asked }]) => /^c\d+$/.test(name) && asked > 0);
  return {
    step,
    now_us,
    down: nodes.filter(([, { up }]) => !up).map(([name]) => name),
    clients: Object.fromEntries(clients.map(([name, { asked, answered, result }]) => [name, { asked, answered, result }])),
  };
}
