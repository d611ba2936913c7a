// Where scripts/setup takes its tools from. curl and tar are real, and every download goes to a loopback server.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, readFileSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { Worker } from "node:worker_threads";
import { TRUNK_VERSION, project, which } from "./project.mjs";

const PINS = "scripts/prebuilt-tools.txt";
const LOCK = readFileSync("Cargo.lock", "utf8");
const [, BINDGEN_VERSION] = /name = "wasm-bindgen"\nversion = "(.+)"/.exec(LOCK);
const VERSIONS = { trunk: TRUNK_VERSION, "wasm-bindgen": BINDGEN_VERSION };
const FOLDERS = [`trunk-${TRUNK_VERSION}`, `wasm-bindgen-cli-${BINDGEN_VERSION}`];
const COMPILED_FOLDERS = [`binder-${BINDGEN_VERSION}`, FOLDERS[0]];
const CRATES = ["scripts/binder", "trunk"];
const TARGETS = {
  "Linux x86_64": "x86_64-unknown-linux-musl",
  "Linux aarch64": "aarch64-unknown-linux-musl",
  "Darwin x86_64": "x86_64-apple-darwin",
  "Darwin arm64": "aarch64-apple-darwin",
};

const CARGO = 'case "$*" in *--root*) ;; *) exit ;; esac; while [ "$1" != --root ]; do shift; done; mkdir -p .tools; cp -R "target/built/$3" "$2"';
const MICROMAMBA = 'while [ "$1" != --prefix ]; do shift; done; cp -R target/built/trunk "$2"';
const KILL_SETUP = "kill -9 $PPID";
const KILLED = 137;

const program = (name) => `#!/bin/sh\necho ${name} ${VERSIONS[name.replace("-test-runner", "")]}\n`;

/** A project with outdated tools on PATH, and a server that has the pinned paths. Only the programs for `runnable` work. */
async function machine(t, system = "Linux x86_64", runnable = TARGETS[system]) {
  const { root, write, fake, run } = project(t);
  const tools = ["curl", "gzip", "ln", "mv", "tar"];
  // A fake would be written through the link to the real tool.
  const unlink = (name) => rmSync(join(root, "target/bin", name), { force: true });
  for (const name of [...tools, "uname"]) unlink(name);
  for (const name of tools) symlinkSync(which(name), join(root, "target/bin", name));
  const [kernel, processor] = system.split(" ");
  fake("uname", `if [ "$1" = -s ]; then echo ${kernel}; else echo ${processor}; fi`);
  fake("cargo", CARGO);
  for (const name of Object.keys(VERSIONS)) fake(name, `echo ${name} 0.1.0`);
  const built = { trunk: ["trunk"], "--path": ["wasm-bindgen"], "wasm-bindgen-cli": ["wasm-bindgen", "wasm-bindgen-test-runner"] };
  for (const [source, names] of Object.entries(built)) {
    for (const name of names) write(`target/built/${source}/bin/${name}`, program(name));
  }
  write("Cargo.lock", LOCK);
  write("scripts/logged-setup", "#!/bin/sh\nscripts/setup $1 2>&1\nexit $?\n");

  const archives = {};
  const pins = readFileSync(PINS, "utf8").replace(/^[0-9a-f]{64} (.+)$/gm, (_, path) => {
    const [, name] = path.split("/");
    const files = name === "trunk" ? [name] : [name, `${name}-test-runner`].map((file) => join(basename(path, ".tar.gz"), file));
    for (const file of files) write(`target/archive/${file}`, path.includes(runnable) ? program(basename(file)) : "#!/bin/sh\nexit 1\n");
    archives[path] = execFileSync("tar", ["-czf", "-", ...files], { cwd: join(root, "target/archive") });
    return `${createHash("sha256").update(archives[path]).digest("hex")} ${path}`;
  });
  write(PINS, pins);
  const server = new Worker(new URL("release-server.mjs", import.meta.url), { workerData: archives });
  t.after(() => server.terminate());
  const [origin] = await once(server, "message");

  function setup(behavior, { only = "all", status = 0, runner = "" } = {}) {
    const variables = { LAMPLIGHT_TOOLS_MIRROR: behavior === "off" ? "off" : `${origin}/${behavior}/`, WITH_TEST_RUNNER: runner };
    const { stdout, calls } = run(`logged-setup ${only}`, variables, status);
    return { stdout, compiled: [...calls.matchAll(/^cargo.* install .*\.partial (?:--path )?(\S+)/gm)].map(([, crate]) => crate) };
  }
  const installed = () => readdirSync(join(root, ".tools")).filter((name) => !name.startsWith("node-tools")).sort();
  return { root, fake, unlink, server, setup, installed };
}

for (const system of Object.keys(TARGETS)) {
  test(`the current versions are pinned for ${system}, and downloaded once`, async (t) => {
    const { root, setup, installed } = await machine(t, system);
    assert.deepEqual(setup("good").compiled, [], `Is ${PINS} up to date?`);
    assert.deepEqual(installed(), FOLDERS);
    assert.ok(existsSync(join(root, ".tools", FOLDERS[1], "bin/wasm-bindgen-test-runner")));
    assert.equal(setup("good").stdout, "");
  });
}

test("setup installs only what is requested and not on PATH", async (t) => {
  const { setup, fake, installed } = await machine(t);
  assert.equal(setup("good", { only: "rust" }).stdout, "");
  setup("good", { only: "engines" });
  assert.deepEqual(installed(), [FOLDERS[1]]);
  fake("trunk", `echo trunk ${TRUNK_VERSION}`);
  assert.equal(setup("good").stdout, "");
});

const FALLBACKS = {
  "a checksum is wrong": { behavior: "altered", says: /WARNING: CHECKSUM MISMATCH/ },
  "an archive is missing": { behavior: "missing", says: /404/ },
  "the connection is refused": { prepare: ({ server }) => server.terminate(), says: /curl: \(7\)/ },
  "the server stalls": { behavior: "stalled", says: /curl: \(28\)/, attempts: 1 },
  "the programs do not run": { runnable: "none", says: /does not run/ },
  "the system has no release": { system: "FreeBSD amd64", attempts: 0 },
  "curl is missing": { prepare: ({ unlink }) => unlink("curl"), attempts: 0 },
  "downloads are off": { behavior: "off", attempts: 0 },
};
for (const [when, { behavior = "good", system, runnable, prepare, says, attempts = 2 }] of Object.entries(FALLBACKS)) {
  test(`the tools are compiled if ${when}`, async (t) => {
    const host = await machine(t, system, runnable);
    await prepare?.(host);
    const { stdout, compiled } = host.setup(behavior);
    assert.deepEqual(compiled, CRATES);
    assert.deepEqual(host.installed(), COMPILED_FOLDERS);
    assert.equal(stdout.split("(prebuilt)").length - 1, attempts);
    if (says) assert.match(stdout, says);
  });
}

test("the test runner is compiled only for the tests, and then brings its own binder", async (t) => {
  const served = await machine(t);
  assert.deepEqual(served.setup("off", { only: "engines" }).compiled, ["scripts/binder"]);
  assert.deepEqual(served.setup("off", { only: "engines", runner: "1" }).compiled, ["wasm-bindgen-cli"]);
  assert.deepEqual(served.setup("off", { only: "engines", runner: "1" }).compiled, []);
  assert.deepEqual((await machine(t)).setup("off", { only: "engines", runner: "1" }).compiled, ["wasm-bindgen-cli"]);
  assert.deepEqual((await machine(t)).setup("good", { runner: "1" }).compiled, []);
});

test("the binder has the workspace's version of wasm-bindgen", () => {
  const manifest = readFileSync("scripts/binder/Cargo.toml", "utf8");
  for (const line of [`version = "${BINDGEN_VERSION}"`, `wasm-bindgen-cli-support = "=${BINDGEN_VERSION}"`]) assert.ok(manifest.includes(`\n${line}\n`), line);
});

test("Trunk is compiled only if conda-forge fails too", async (t) => {
  for (const [micromamba, compiled] of [[MICROMAMBA, ["scripts/binder"]], [`${MICROMAMBA}; exit 1`, CRATES]]) {
    const { setup, fake } = await machine(t);
    fake("micromamba", micromamba);
    assert.deepEqual(setup("missing").compiled, compiled);
  }
});

for (const [name, body, behavior, repeated] of [
  ["tar", `${which("tar")} "$@"`, "good", /Installing wasm-bindgen/],
  ["cargo", CARGO, "off", /Installing wasm-bindgen/],
  ["micromamba", MICROMAMBA, "off", /Installing trunk/],
]) {
  test(`an install that is killed in ${name} is repeated`, async (t) => {
    const { setup, fake, unlink } = await machine(t);
    unlink(name);
    fake(name, `${body}; ${KILL_SETUP}`);
    setup(behavior, { status: KILLED });
    fake(name, body);
    assert.match(setup(behavior).stdout, repeated);
    assert.equal(setup(behavior).stdout, "");
  });
}
