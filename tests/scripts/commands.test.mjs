// The build and test commands, against fake compilers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { project } from "./project.mjs";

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
