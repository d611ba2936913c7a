// Runs the shell scripts in a small project whose compilers and installers are fakes that log their arguments.
// The shell is TEST_BASH or /bin/bash, which is 3.2 on macOS. A newer one runs in 3.2 compatibility mode, without its newer builtins.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

/** The only system tools on the scripts' PATH. macOS has all of them. */
const TOOLS = "awk basename cat cksum cp cut dirname find grep mkdir mv nice rm sed sleep sort tail touch tr uname uniq xargs".split(" ");
export const which = (name) => process.env.PATH.split(":").map((folder) => join(folder, name)).find(existsSync);
export const [, TRUNK_VERSION] = /^TRUNK_VERSION=(.*)$/m.exec(readFileSync("scripts/env.sh", "utf8"));

const FAKE_SITE = `
  import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
  const out = process.argv[process.argv.indexOf("--out") + 1];
  appendFileSync("target/calls", "build-site " + process.argv.slice(2).join(" ") + "\\n");
  mkdirSync(out);
  writeFileSync(out + "/index.html", "");
`;

export function project(t) {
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
  write("src/core/protocol/lib.rs", "mod wal;\n");
  for (const [family, protocol] of [["one", "paxos"], ["two", "chain"], ["example", "unregistered"]]) {
    for (const file of ["Cargo.toml", "protocol/mod.rs", `bin/engine-${protocol}.rs`]) write(`src/families/${family}/${file}`);
    for (const profile of ["debug", "preview", "web"]) {
      for (const kind of ["engine", "checker"]) write(`target/wasm32-unknown-unknown/${profile}/${kind}-${protocol}.wasm`);
    }
  }
  for (const profile of ["debug", "preview", "web"]) {
    for (const name of ["engine-lab", "history-checker", "lamplight-page"]) write(`target/wasm32-unknown-unknown/${profile}/${name}.wasm`);
  }
  for (const file of ["index.html", "Trunk.toml", "styles/page.css"]) write(file);
  write("src/tools/site/build-site.mjs", FAKE_SITE);
  write("target/lib/rustlib/wasm32-unknown-unknown/lib");
  write("target/old-bash", "enable -n mapfile readarray 2> /dev/null || true\n");
  for (const name of ["cargo", "cc", "npm", "protoc", "wasm-opt"]) fake(name);
  fake("rustc", 'if [ "$1" = --version ]; then echo "rustc 1.0.0 (fake)"; else echo target; fi');
  fake("wasm-bindgen", "echo wasm-bindgen 0.2.0");
  fake("trunk", `echo trunk ${TRUNK_VERSION}`);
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
  return { root, write, read, fake, run };
}
