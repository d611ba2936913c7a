// The package opens the saved data of every release. pins.rs also compares the clients' results of what runs natively.

import assert from "node:assert/strict";
import { join } from "node:path";
import { mock, test } from "node:test";
import { pathToFileURL } from "node:url";
import { lines, pinOf, storedRuns } from "./pins.mjs";
import { PACKAGE } from "./project.mjs";

const { Cluster } = await import(pathToFileURL(join(PACKAGE, "package.js")));
// Each notice is also a warning.
mock.method(console, "warn", () => {});

const RELEASES = ["5588e95", "d06d5f3", "link-3", "ebd6c69", "f286690f", "a3181632", "09c41c5b", "e7be67d1"];
const corrected = lines("", "corrected.tsv").map((line) => line.split("\t"));

for (const release of RELEASES) {
  test(`the runs of ${release} keep their pins`, async () => {
    const pins = lines(release, "pins.jsonl").map((line) => JSON.parse(line));
    const runs = storedRuns(release);
    assert.deepEqual(runs.map(({ name }) => name), pins.map(({ name }) => name));
    for (const [index, run] of runs.entries()) {
      const { results, ...pin } = pins[index];
      const withResults = /^(labs|tapes)\//.test(run.name);
      const found = await pinOf(run, { withResults });
      found.facts = Object.fromEntries(Object.keys(pin.facts).map((name) => [name, found.facts[name]]));
      if (found.met) found.met = found.met.filter((line) => pin.met.includes(line));
      const isCorrected = corrected.some(([folder, name]) => folder === release && name === run.name);
      assert[isCorrected ? "notDeepEqual" : "deepEqual"](found, withResults ? { ...pin, results } : pin, run.name);
    }
  });
}

test("a link opens when its checksum looks like a quoted name", async () => {
  const cluster = await Cluster.open({ link: "#run=2.ASYA2f-0CSIwInJhZnQiClsiY2FsbSIsMzA4NjAxMzA2NF0KMTcKMTQ4Cg" });
  const { scenario, seed, step } = cluster.state().place;
  assert.deepEqual([scenario, seed, step], ["raft/calm", "17", 148]);
  cluster.close();
});

test("links of every version open after a mail filter has encoded them twice", async () => {
  for (const release of ["5588e95", "d06d5f3", "link-3"]) {
    const [, link] = lines(release, "links.tsv").find((line) => line.startsWith("paxos_")).split("\t");
    const cluster = await Cluster.open({ link: encodeURIComponent(encodeURIComponent(`https://example.org/${link}`)) });
    assert.equal(cluster.state().place.protocol, "paxos");
    cluster.close();
  }
});

test("a trace opens as a file", async () => {
  const cluster = await Cluster.open({ scenario: "paxos/calm" });
  await cluster.seek(20);
  const again = await Cluster.open({ file: await cluster.exportText("trace") });
  assert.deepEqual([await again.digest(), await again.notices()], [await cluster.digest(), []]);
  cluster.close();
  again.close();
});
