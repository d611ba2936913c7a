// A user's engine in the package's `Cluster` and command. tests/installs.mjs runs `lamplight build` to its end.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { delimiter, extname, join, relative } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { engineVersion } from "../../src/tools/site/engine-version.mjs";
import { PACKAGE, filesIn, startServer, temporary } from "../hosts/support.mjs";
import { editManifest, exampleEngine } from "./example.mjs";

const { Cluster, protocols } = await import(pathToFileURL(join(PACKAGE, "package.js")));
const COMMAND = join(PACKAGE, "bin/lamplight.mjs");
const engine = exampleEngine();

const lamplight = (args, env) => spawnSync(process.execPath, [COMMAND, ...args], { encoding: "utf8", timeout: 120_000, env: { ...process.env, LC_ALL: "C", ...env } });
const edited = (edit) => editManifest(temporary(engine), edit);

function assertRefused({ status, stderr }, ...parts) {
  assert.equal(status, 1, stderr);
  for (const part of parts) assert.ok(stderr.includes(part), stderr);
}

test("Cluster opens an engine's scenarios, links and scripts", async () => {
  const cluster = await Cluster.open({ engine: relative(".", engine) });
  assert.equal(cluster.state().place.scenario, "register/missed-write");
  await cluster.until('c3.result = "Value(7)"');
  assert.equal((await cluster.facts()).n1.entry, "Entry(1, 7)");
  await cluster.intervene({ crash: { node: 1 } });
  const copy = await Cluster.open({ engine: pathToFileURL(join(engine, "engine.json")), link: await cluster.link() });
  assert.equal(await copy.digest(), await cluster.digest());

  await cluster.load({ engine, scenario: "chaos", settings: { nodes: 5 } });
  assert.equal(await cluster.seek(500), 500);
  assert.deepEqual((await cluster.verdicts()).verdicts, []);
  await assert.rejects(cluster.load({ engine, scenario: "clam" }), /register\/clam/);
  await assert.rejects(cluster.load({ engine, file: "protocol register\nc1 reed" }), /read; write VALUE/);
  assert.equal(cluster.state().place.step, 500);

  assert.ok(!protocols().includes("register"));
  await assert.rejects(Cluster.open({ link: await copy.link() }), /Unknown protocol/);
  await assert.rejects(Cluster.open({ engine: 7 }), TypeError);
  for (const open of [cluster, copy]) open.close();
});

test("an engine that is missing, malformed or of another version is refused", async () => {
  for (const [folder, reason] of [
    [edited((manifest) => (manifest.lamplight = "0.1.0+wire.3")), `built for Lamplight 0.1.0+wire.3, but this is ${engineVersion()}.`],
    [edited((manifest) => (manifest.module = `../${manifest.module}`)), "is not an engine"],
    [edited((manifest) => (manifest.sources = ["../../lib.rs"])), "is not an engine"],
    [edited((manifest) => delete manifest.protocol), "is not an engine"],
    [temporary(), "engine.json"],
  ]) {
    await assert.rejects(Cluster.open({ engine: folder }), ({ message }) => message.includes(reason));
    assertRefused(lamplight(["serve", "--port", "0", "--engine", folder]), reason);
    assertRefused(lamplight(["site", join(folder, "public"), "--engine", folder]), reason);
    assert.ok(!existsSync(join(folder, "public")));
  }
  assertRefused(lamplight(["site", temporary(), "--engine", engine, "--engine", engine]), '"register" is taken');
});

test("site adds an engine, with its source only on request, and a later copy without it removes it", () => {
  const site = temporary();
  const own = () => filesIn(site).filter((name) => /^(engine-|source\/)register/.test(name));
  assert.equal(lamplight(["site", site, "--engine", engine]).status, 0);
  assert.deepEqual(own().map((name) => extname(name)).sort(), [".js", ".json", ".wasm"]);
  assert.equal(lamplight(["site", site, "--engine", engine, "--source"]).status, 0);
  assert.equal(own().length, 4);
  assert.equal(lamplight(["site", site]).status, 0);
  assert.deepEqual(own(), []);
  assert.doesNotMatch(readFileSync(join(site, "index.html"), "utf8"), /engine-register/);

  const folder = temporary(engine);
  assert.equal(lamplight(["site", `${folder}/.`, "--engine", folder]).status, 2);
  assert.deepEqual(filesIn(folder), filesIn(engine));
});

test("serve shows an engine only to its own pages, follows a rebuild, and keeps the last good engine", async (t) => {
  const folder = temporary(engine);
  const url = await startServer(t, process.execPath, [COMMAND, "serve", "--port", "0", "--engine", folder]);
  const page = async () => (await fetch(url)).text();
  assert.match(await page(), /Quorum register/);
  const source = url + filesIn(folder).find((name) => name.endsWith(".rs"));
  const { status, headers } = await fetch(source);
  assert.deepEqual([status, headers.get("access-control-allow-origin")], [200, null]);
  const [response] = await once(get(source, { headers: { host: "another.example" } }), "response");
  assert.equal(response.resume().statusCode, 403);
  editManifest(folder, ({ protocol }) => (protocol.title.en = "Renamed"));
  assert.match(await page(), /Renamed/);
  writeFileSync(join(folder, "engine.json"), "{");
  assert.match(await page(), /Renamed/);
});

test("build says what is missing before it compiles", () => {
  const crate = temporary();
  assertRefused(lamplight(["build", crate]), "no library crate");
  mkdirSync(join(crate, "src"));
  writeFileSync(join(crate, "src/lib.rs"), "");
  writeFileSync(join(crate, "Cargo.toml"), '[package]\nname = "empty"\nedition = "2021"\n');
  assertRefused(lamplight(["build", crate], { PATH: crate }), "Cannot run cargo");
  const [, RUSTUP_TOOLCHAIN] = /channel = "(.+)"/.exec(readFileSync("rust-toolchain.toml", "utf8"));
  assertRefused(lamplight(["build", crate], { RUSTUP_TOOLCHAIN }), "lamplight-sdk, wasm-bindgen");

  const tools = temporary();
  const tool = (name, body) => writeFileSync(join(tools, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  tool("rustc", `[ "$2" != target-libdir ] || exec echo "${tools}/absent"\nPATH="\${PATH#*"${tools}":}" exec rustc "$@"`);
  const build = () => lamplight(["build", "docs/examples/register"], { PATH: tools + delimiter + process.env.PATH, WASM_BINDGEN: join(tools, "bindgen") });
  assertRefused(build(), "rustup target add wasm32-unknown-unknown", "cargo install --locked wasm-bindgen-cli --version 0.2.");
  tool("bindgen", "echo wasm-bindgen 0.2.1");
  assertRefused(build(), "wasm-bindgen is version 0.2.1, but");
  assert.equal(lamplight(["build", "--port", "1"]).status, 2);
});
