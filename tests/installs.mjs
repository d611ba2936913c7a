// Installs Lamplight outside the checkout in each of the three ways, and steps a cluster: `make test-installs`.
// The installs from Git compile the last commit from scratch, so commit first. CARGO_INSTALL_FLAGS=--debug shortens the last one.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { PACKAGE, filesIn, host, npmInstall, run, startServer, stepSite, tarball, temporary } from "./hosts/support.mjs";

const STEP = `
  import { Cluster } from "lamplight";
  import "lamplight/element";
  const cluster = await Cluster.open({ scenario: "raft/calm" });
  const before = cluster.state().place.step;
  console.log(String((await cluster.step(3)) - before));
  cluster.close();
`;

function repositoryUrl() {
  const folder = temporary();
  run("git", ["clone", "--quiet", "--bare", ".", folder]);
  return pathToFileURL(folder).href;
}

async function checkNpmInstall(t, folder) {
  assert.equal(run(process.execPath, ["--input-type=module", "--eval", STEP], folder), "3\n");
  const npx = ["--no", "--", "lamplight"];
  await stepSite(await startServer(t, "npx", [...npx, "serve", "--port", "0"], folder));
  run("npx", [...npx, "site", "public"], folder);
  await stepSite(await host(t, join(folder, "public"), "/course/"));
}

test("tarball", (t) => checkNpmInstall(t, npmInstall(temporary(), tarball())));

test("npm install git+file", async (t) => {
  const folder = npmInstall(temporary(), "--allow-git=root", `git+${repositoryUrl()}`);
  await checkNpmInstall(t, folder);
  // Content hashes depend on where the build ran.
  const names = (root) => filesIn(root).map((name) => name.replace(/-([0-9a-f]{8,16}|[A-Z0-9]{8})(?=[./_])/g, "")).sort();
  const manifest = (root) => readFileSync(join(root, "package.json"), "utf8");
  const built = join(folder, "node_modules/lamplight/target/package");
  assert.deepEqual(names(built), names(PACKAGE));
  assert.equal(manifest(built), manifest(PACKAGE));
});

test("cargo install --git", () => {
  const root = temporary();
  const flags = process.env.CARGO_INSTALL_FLAGS?.split(" ") ?? [];
  run("cargo", ["install", "--git", repositoryUrl(), "lamplight", "--root", root, ...flags], root);
  assert.match(run(join(root, "bin/lamplight"), ["render", "raft/calm", "--until", "any node leads"], root), /<svg[^]*is the leader/);
});
