// Where scripts/setup takes its tools from.

import assert from "node:assert/strict";
import { test } from "node:test";
import { TRUNK_VERSION, project } from "./project.mjs";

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
