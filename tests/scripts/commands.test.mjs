// Runs the shell scripts in a small project whose compilers and installers are fakes that log their arguments.
// The shell is TEST_BASH or /bin/bash, which is 3.2 on macOS. A newer one runs in 3.2 compatibility mode, without its newer builtins.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";

/** The only system tools on the scripts' PATH. macOS has all of them. */
const TOOLS = "awk basename cat cksum cp cut dirname find grep mkdir nice rm sed sleep sort tail touch tr uname uniq xargs".split(" ");
const which = (name) => process.env.PATH.split(":").map((folder) => join(folder, name)).find(existsSync);
const [, TRUNK_VERSION] = /^TRUNK_VERSION=(.*)$/m.exec(readFileSync("scripts/env.sh", "utf8"));

function project(t) {
  const root = mkdtempSync(join(tmpdir(), "lamplight scripts "));
  t.after(() => rmSync(root, { recursive: true }));
  const write = (path, text = "") => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  const read = (path) => readFileSync(join(root, path), "utf8");
  const fake = (name, body = "") => write(`target/bin/${name}`, `#!/bin/sh\necho "${name} $*" >> "$HOME/target/calls"\n${body}\n`);

  cpSync("scripts", join(root, "scripts"), { recursive: true, filter: (path) => !path.endsWith("node_modules") });
  write("rust-toolchain.toml", 'channel = "1.0.0"\n');
  write("Cargo.lock", 'name = "wasm-bindgen"\nversion = "0.2.0"\n');
  write("static/catalogue.json", JSON.stringify({ protocols: ["paxos", "chain"].map((name) => ({ name, scenarios: [] })) }));
  write("src/protocol/lib.rs", "mod wal;\n");
  for (const [family, protocol] of [["one", "paxos"], ["two", "chain"], ["example", "unregistered"]]) {
    for (const file of ["Cargo.toml", "protocol/mod.rs", `bin/engine-${protocol}.rs`]) write(`src/families/${family}/${file}`);
    for (const profile of ["debug", "web"]) {
      for (const kind of ["engine", "checker"]) write(`target/wasm32-unknown-unknown/${profile}/${kind}-${protocol}.wasm`);
    }
  }
  for (const profile of ["debug", "web"]) {
    for (const name of ["engine-lab", "history-checker"]) write(`target/wasm32-unknown-unknown/${profile}/${name}.wasm`);
  }
  write("target/lib/rustlib/wasm32-unknown-unknown/lib");
  write("target/old-bash", "enable -n mapfile readarray 2> /dev/null || true\n");
  for (const name of ["cargo", "cc", "npm", "protoc", "wasm-opt"]) fake(name);
  fake("rustc", 'if [ "$1" = --version ]; then echo "rustc 1.0.0 (fake)"; else echo target; fi');
  fake("wasm-bindgen", "echo wasm-bindgen 0.2.0");
  fake("trunk", `echo trunk ${TRUNK_VERSION}; mkdir -p dist; touch dist/index.html`);
  fake("lamplight", "echo paxos/calm; echo chain/calm");
  const real = [["bash", process.env.TEST_BASH ?? "/bin/bash"], ["node", process.execPath], ["echo", "/bin/echo"], ...TOOLS.map((name) => [name, which(name)])];
  for (const [name, path] of real) symlinkSync(path, join(root, "target/bin", name));

  function run(command, variables = {}, status = 0) {
    write("target/calls");
    const [script, ...args] = command.split(" ");
    const env = { PATH: join(root, "target/bin"), HOME: root, BASH_COMPAT: "3.2", BASH_ENV: join(root, "target/old-bash"), ...variables };
    const result = spawnSync(join(root, "scripts", script), args, { cwd: root, env, encoding: "utf8" });
    assert.equal(result.status, status, result.stdout + result.stderr);
    if (status === 0) assert.equal(result.stderr, "");
    return { ...result, calls: read("target/calls") };
  }
  return { write, read, fake, run };
}

test("build compiles the engines and checkers of the catalogue, and FAMILY narrows a development build", (t) => {
  const { run } = project(t);
  const { calls } = run("build");
  assert.match(calls, /--profile web .* --bin engine-paxos --bin checker-paxos --bin engine-chain --bin checker-chain --bin history-checker --bin engine-lab$/m);
  assert.equal(calls.match(/--remove-name-section .* --out-name (engine|checker)-/g).length, 5);
  assert.match(run("build --dev", { FAMILY: "two" }).calls, / engine,checker --bin lamplight-page --bin engine-chain --bin checker-chain --bin history-checker$/m);
  assert.match(run("build --dev", { FAMILY: "three" }, 1).stderr, /Unknown family "three". The families: example one two/);
  assert.match(run("build --dev", { FAMILY: "example" }, 1).stderr, /not in the catalogue/);
});

test("a preview never passes for a release, and only changed inputs are rebuilt", (t) => {
  const { run, write, fake } = project(t);
  fake("cargo", 'echo "lto $CARGO_PROFILE_WEB_LTO" >> "$HOME/target/calls"');
  assert.match(run("build --preview").calls, /^lto off$/m);
  assert.match(run("build").calls, /^lto $[^]*trunk build --release=true/m);
  assert.equal(run("build --preview").calls, "");
  write("src/families/two/lessons/1-intro.en.md", "text");
  write("target/wasm32-unknown-unknown/web/engine-chain.wasm", "changed");
  assert.deepEqual(run("build").calls.match(/--out-name \S+/g), ["--out-name engine-chain"]);
});

test("setup takes Trunk from PATH, then from conda-forge, then compiles it", (t) => {
  const { run, fake, write } = project(t);
  assert.doesNotMatch(run("setup").calls, /cargo.* install/);
  fake("trunk", "echo trunk 0.1.0");
  assert.match(run("setup").calls, /cargo install .* trunk --version/);
  fake("micromamba", "exit 1");
  assert.match(run("setup").calls, /micromamba create .* trunk=[^]*cargo install .* trunk --version/);
  write("target/prebuilt/bin/trunk", `#!/bin/sh\necho trunk ${TRUNK_VERSION}\n`);
  fake("micromamba", 'while [ "$1" != --prefix ]; do shift; done; cp -R target/prebuilt "$2"');
  assert.doesNotMatch(run("setup").calls, /cargo.* install/);
});

test("test ends with the totals, and fails if a stage does", (t) => {
  const { run, fake } = project(t);
  fake("cargo", '[ "$1" != test ] || echo "test result: ok. 7 passed; 0 failed; 0 ignored"');
  const { stdout, calls } = run("test", { FAMILY: "one" });
  assert.match(stdout, /\n10 passed, 0 failed\n$/);
  assert.doesNotMatch(calls, /--workspace|lamplight-two/);
  assert.match(run("test native page").calls, /cargo test --locked --workspace/);

  fake("cargo", '[ "$1" != test ] || { echo "test result: FAILED. 5 passed; 2 failed; 0 ignored"; exit 101; }');
  assert.match(run("test fmt native", {}, 1).stdout, /Failed: native\n6 passed, 2 failed\n$/);
  fake("cargo", '[ "$1" != build ]');
  assert.match(run("test page sizes", { RUSTFLAGS: "--cfg changed" }, 1).stdout, /skipped: there is no page[^]*\n0 passed, 1 failed\n$/);
  assert.match(run("test unknown", {}, 1).stderr, /no stage "unknown"/);
});

test("check-rules and check-deep default to every protocol", (t) => {
  const { run } = project(t);
  const variables = { LAMPLIGHT: "lamplight", NODES: "3", SEEDS: "0..10" };
  assert.deepEqual(run("check-rules", variables).calls.match(/check \w+/g), ["check paxos", "check chain"]);
  assert.deepEqual(run("check-deep", variables).calls.match(/check \w+/g), ["check paxos", "check chain"]);
  assert.deepEqual(run("check-deep paxos", { ...variables, PART: "6" }).calls.match(/\d+\.\.\d+/g), ["0..6", "6..10"]);
});
