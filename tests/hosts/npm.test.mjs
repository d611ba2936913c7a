// Every way in which the docs and scripts use npm, with each supported major version: `make docs-sites HOSTS=npm`.

import assert from "node:assert/strict";
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { before, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { PACKAGE, npmInstall, run, temporary } from "./support.mjs";

const VERSIONS = ["11.21.3", "12.2.3"];
/** npm 12 needs Node.js 22.22 or later. Other systems than Linux use their own. */
const NODE = process.platform === "linux" ? [`node-linux-${process.arch}@24.24.0`] : [];

/** A Git repository with the real manifest and `prepare` script. It installs the build tools, but copies the package instead of compiling it. */
function repositoryUrl() {
  const folder = temporary();
  for (const file of ["package.json", ".gitignore", "scripts/prepare", "scripts/node-tools/package.json", "scripts/node-tools/package-lock.json"]) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    cpSync(file, join(folder, file));
  }
  const scripts = {
    "env.sh": "set -eu",
    setup: "cd scripts/node-tools && npm ci --ignore-scripts --no-fund --no-audit --loglevel=error",
    build: "scripts/node-tools/node_modules/.bin/esbuild --version",
    package: `mkdir -p target && cp -R '${PACKAGE}/.' target/package`,
  };
  for (const [name, text] of Object.entries(scripts)) writeFileSync(join(folder, "scripts", name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  run("git", ["init", "--quiet"], folder);
  run("git", ["add", "."], folder);
  run("git", ["-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--quiet", "--no-gpg-sign", "--message=test"], folder);
  return `git+${pathToFileURL(folder)}`;
}

function assertInstalled(folder) {
  const script = 'import { Cluster } from "lamplight"; console.log((await Cluster.open({ scenario: "raft/calm" })).state().place.scenario);';
  assert.equal(run("node", ["--input-type=module", "--eval", script], folder), "raft/calm\n");
  run("npx", ["--no", "--", "lamplight", "site", "public"], folder);
  assert.ok(existsSync(join(folder, "public/index.html")));
}

const { PATH } = process.env;

for (const version of VERSIONS) {
  describe(`npm ${version}`, () => {
    before(() => {
      const tools = npmInstall(temporary(), `npm@${version}`, ...NODE);
      process.env.PATH = join(tools, "node_modules/.bin") + delimiter + PATH;
      assert.equal(run("npm", ["--version"]).trim(), version);
    });

    test("packs and installs the tarball", () => {
      const folder = temporary();
      const name = run("npm", ["pack", "--silent", PACKAGE], folder).trim();
      assertInstalled(npmInstall(folder, `./${name}`));
    });

    test("installs from Git, and again from the lock file", () => {
      const folder = npmInstall(temporary(), "--allow-git=root", repositoryUrl());
      assertInstalled(folder);
      writeFileSync(join(folder, ".npmrc"), "allow-git=root\n");
      run("npm", ["ci", "--no-fund", "--no-audit", "--loglevel=error"], folder);
      assertInstalled(folder);
    });

    test("passes the package stage", () => {
      run("node", ["tests/package.mjs"]);
    });
  });
}
