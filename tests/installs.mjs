// Installs Lamplight outside the checkout in each of the three ways, and steps a cluster: `make test-installs`.
// The installs from Git compile the last commit from scratch, so commit first. CARGO_INSTALL_FLAGS=--debug shortens the last one.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { PACKAGE, expect, filesIn, host, npmInstall, run, startServer, stepFigure, stepSite, tarball, temporary, visit } from "./hosts/support.mjs";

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

test("your own protocol, by its guide", async (t) => {
  const guide = readFileSync("docs/guides/YOUR_PROTOCOL.md", "utf8");
  /** The guide's code block that starts with this text. */
  const block = (start) => [...guide.matchAll(/^```\w+\n([^]*?)^```/gm)].find(([, code]) => code.startsWith(start))[1];
  const shell = (commands, cwd) => run("bash", ["-ec", commands], cwd);
  const parent = temporary();
  shell(block("cargo new").replace("URL", repositoryUrl()), parent);
  const crate = join(parent, "register");
  const write = (source) => writeFileSync(join(crate, "src/lib.rs"), source);
  const example = readFileSync("docs/examples/register/src/lib.rs", "utf8");

  write(example.replace(/const PROPERTIES[^]*?\];/, block("const PROPERTIES")).replace(/const SCENARIOS[^]*?\];/, block("const SCENARIOS")));
  assert.match(shell(block("cargo test"), crate), /2 passed; 0 failed/);
  write(example.replace("cx.sync();", ""));
  const [, link] = /Linearizability[^]*8080\/(#run=\S+)/.exec(shell("! cargo test it_is_linearizable", crate));

  // scripts/setup has installed the tools.
  assert.ok(block("rustup").includes(`--version ${run("wasm-bindgen", ["--version"]).split(" ")[1]}`));
  npmInstall(crate, tarball());
  const [build, serve] = block("npx lamplight build").split("\n");
  shell(build, crate);
  const url = await startServer(t, "bash", ["-c", `${serve} --port 0`], crate);
  await visit(url + link, (page) => expect(page.getByText(/“Linearizability” is violated/).first()).toBeVisible());

  const modules = () => filesIn(join(crate, "target/engine")).filter((name) => name.endsWith(".wasm"));
  const broken = modules();
  write(example);
  shell(build, crate);
  assert.ok(modules().length === 1 && modules()[0] !== broken[0]);
  for (const folder of [homedir(), parent]) assert.ok(!readFileSync(join(crate, "target/engine", modules()[0])).includes(`${folder}/`), folder);
  assert.equal(await (await fetch(`${url}source/register/src/lib.rs`)).text(), example);
  assert.equal(run(process.execPath, ["--input-type=module", "--eval", block("import")], crate), "Value(7)\n");

  shell(`${block("npx lamplight site")}${block("npx lamplight build --out")}cp -R node_modules/lamplight public/`, crate);
  assert.deepEqual(filesIn(join(crate, "public")).filter((name) => name.includes("source/register")), []);
  const site = await host(t, join(crate, "public"), "/team/");
  await visit(site, (page) => expect(page.locator(".protocol-picker option:checked")).toHaveText("Quorum register"));
  for (const loader of ['type="module" src="lamplight/lamplight.js"', 'src="lamplight/single/lamplight-raft.js"']) {
    writeFileSync(join(crate, "public/own.html"), `<!doctype html><script ${loader}></script>${block("<lamplight-cluster")}`);
    await visit(`${site}own.html`, async (page) => assert.equal((await stepFigure(page.locator("lamplight-cluster"))).place.protocol, "register"));
  }
});
