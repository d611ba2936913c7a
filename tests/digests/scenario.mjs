// The runs whose digests are in each family's tests/digests/, as scenario files: those of `src/tools/testkit/digests.rs`.

import { existsSync, readFileSync, readdirSync } from "node:fs";

const STEPS = 600;

/** Of a protocol: `[scenario file, digest]`, for each seed. */
export function expectedDigests(protocol) {
  const families = new URL("../../src/families/", import.meta.url);
  const files = readdirSync(families).map((family) => new URL(`${family}/tests/digests/${protocol}.txt`, families));
  const lines = readFileSync(files.find(existsSync), "utf8").trim().split("\n");
  return lines.map((line) => {
    const [seed, digest] = line.split("\t");
    const setup = {
      // A file gives `transactions` more nodes and a longer timeout than `ClusterSetup::default` has.
      nodes: 5,
      client: { timeout_us: 400_000 },
      clients: 2,
      workload: { think_us_mean: 10_000 },
      chaos: { beat_us_mean: 20_000, lose_disk: 1, corrupt_tail: 1, disks_lost_max: 1 },
    };
    return [JSON.stringify({ format: 3, protocol, seed: Number(seed), cursor: STEPS, setup }), digest];
  });
}
