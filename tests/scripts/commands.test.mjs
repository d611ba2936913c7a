// The build and test commands, against fake compilers.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "./project.mjs";

/** A project whose tools are installed. */
function prepared(t) {
  const prepared = project(t);
  prepared.run("setup");
  return prepared;
}

test("build compiles the engines and checkers of the catalogue, or of the families that are named", (t) => {
  const { run } = prepared(t);
  const { calls } = run("build");
  assert.match(calls, /--profile web .* --bin engine-paxos --bin engine-chain --bin engine-lab --bin checker-paxos --bin checker-chain --bin history-checker$/m);
  assert.equal(calls.match(/--remove-name-section .* --out-name (engine|checker)-/g).length, 5);
  assert.match(run("build --dev two").calls, / --bin lamplight-page --bin engine-chain --bin checker-chain --bin history-checker$/m);
  assert.match(run("build --dev three", {}, 1).stderr, /Unknown family "three". The families: one two lab/);
  assert.match(run("build --dev example", {}, 1).stderr, /not in the catalogue/);
});

test("a preview never passes for a release, and only changed inputs are rebuilt", (t) => {
  const { run, write, fake } = prepared(t);
  fake("cargo", 'echo "flags $CARGO_ENCODED_RUSTFLAGS" >> "$HOME/target/calls"');
  assert.match(run("build --preview").calls, /^flags -Cpasses=/m);
  const release = run("build").calls;
  assert.match(release, /trunk build --release=true/);
  assert.doesNotMatch(release, /-Cpasses|browser-tests/);
  assert.equal(run("build --preview").calls, "");
  write("src/families/two/lessons/1-intro.en.md", "text");
  write("target/wasm32-unknown-unknown/web/engine-chain.wasm", "changed");
  assert.deepEqual(run("build").calls.match(/--out-name \S+|trunk build/g), ["--out-name engine-chain"]);
  write("styles/page.css", "changed");
  assert.deepEqual(run("build").calls.match(/--out-name \S+|trunk build/g), ["trunk build"]);
});

test("a partial site never passes for a whole one", (t) => {
  const { run, read } = prepared(t);
  run("build --preview one");
  run("build --check --preview one");
  run("build --check --preview", {}, 1);
  assert.throws(() => read("dist/index.html"));
  assert.match(run("build one").calls, /--profile web .* --bin engine-paxos --bin checker-paxos --bin history-checker$/m);
  read("target/partial-release/index.html");
  assert.throws(() => read("dist/index.html"));

  assert.match(run("build --dev --edited two").calls, / --bin lamplight-page --bin engine-chain$[^]*--reuse-runs/m);
  run("build --check --dev", {}, 1);

  assert.match(run("build --preview --tours two").calls, / --bin lamplight-page --bin engine-chain$[^]*--tours/m);
  run("build --check --preview two", {}, 1);
  assert.doesNotMatch(run("build --compile --preview two").calls, /build-site/);
  assert.match(run("build --assemble --preview two").calls, /^build-site .* two\n$/);
});

test("a failure of the compiler or of a tool beside it fails the build", (t) => {
  for (const [tool, body] of [["cargo", '[ "$1" != build ]'], ["wasm-bindgen", 'echo wasm-bindgen 0.2.0; [ "$1" = --version ] || exit 1'], ["npm", "exit 1"]]) {
    const { root, run, fake } = project(t);
    fake(tool, body);
    assert.throws(() => run("build --preview"), { expected: 0 }, tool);
    assert.ok(!existsSync(join(root, "dist")), tool);
  }
});

test("test ends with the totals, and fails if a stage does", (t) => {
  const { run, fake } = prepared(t);
  fake("cargo", '[ "$1" != test ] || echo "test result: ok. 7 passed; 0 failed; 0 ignored"');
  const { stdout, calls } = run("test", { FAMILY: "example" });
  assert.match(stdout, /\n10 passed, 0 failed\n$/);
  assert.doesNotMatch(calls, /--workspace|lamplight-two/);
  assert.match(run("test --all page native").calls, /cargo test .* --workspace --no-fail-fast/);
  assert.match(run("test page", { FAMILY: "one" }).calls, /^build-site .* one$/m);

  fake("cargo", '[ "$1" != test ] || { echo "test result: FAILED. 5 passed; 2 failed; 0 ignored"; exit 101; }');
  assert.match(run("test fmt native", {}, 1).stdout, /Failed: native\n6 passed, 2 failed\n$/);
  fake("cargo", '[ "$1" != build ]');
  assert.match(run("test page sizes", { RUSTFLAGS: "--cfg changed" }, 1).stdout, /skipped: there is no page[^]*\n0 passed, 1 failed\n$/);
  assert.match(run("test unknown", {}, 1).stderr, /no stage "unknown"/);
});

test("CI leaves out only the electives, the labs and the SDK", (t) => {
  const { run } = prepared(t);
  const excluded = (tier) => run(`test ${tier} native`).calls.match(/(?<=--exclude )\S+/g);
  const core = excluded("--rest");
  const left = excluded("--ci").filter((name) => !core.includes(name));
  assert.deepEqual(left.map((name) => name.replace("lamplight-", "")), ["register", "example", "one", "two", "lab", "sdk", "sdk-macros", "guest"]);
});

test("test and test-rest have every package between them", (t) => {
  const { run } = prepared(t);
  const rest = run("test --rest native").calls;
  assert.match(rest, / --workspace /);
  assert.deepEqual(run("test native").calls.match(/(?<= -p )\S+/g), ["lamplight-workspace-hack", ...rest.match(/(?<=--exclude )\S+/g)]);
});

test("each stage is in one lane", (t) => {
  const script = project(t).read("scripts/test");
  const inLanes = [...script.matchAll(/^start_lane (.*)$/gm)].flatMap(([, stages]) => stages.split(" "));
  assert.deepEqual(inLanes.sort(), [...script.matchAll(/^ +([a-z0-9-]+)\) say "/gm)].map(([, stage]) => stage).sort());
  assert.deepEqual(/^all_stages="(.*)"/m.exec(script)[1].split(" ").sort(), inLanes.filter((stage) => stage !== "doc"));
});

test("cli leaves out the families that are neither core nor named", (t) => {
  const { run } = project(t);
  assert.match(run("cli one example").calls, /--release --bin lamplight --no-default-features --features cli,one,example --target-dir target\/partial-cli$/m);
  assert.match(run("cli one three", {}, 1).stderr, /Unknown family "three"/);
});

test("check-rules and check-deep default to every protocol", (t) => {
  const { run } = project(t);
  const variables = { LAMPLIGHT: "lamplight", NODES: "3", SEEDS: "0..10" };
  assert.deepEqual(run("check-rules", variables).calls.match(/check \w+/g), ["check paxos", "check chain"]);
  assert.deepEqual(run("check-deep", variables).calls.match(/check \w+/g), ["check paxos", "check chain"]);
  assert.deepEqual(run("check-deep paxos", { ...variables, PART: "6" }).calls.match(/\d+\.\.\d+/g), ["0..6", "6..10"]);
});
