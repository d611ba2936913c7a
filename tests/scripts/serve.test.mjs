// `make serve` and `make dev`, with a fake `scripts/build` that ends when the test tells it to.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { on, once } from "node:events";
import { readdirSync } from "node:fs";
import { createServer } from "node:net";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { Plan } from "../../src/tools/site/live/plan.mjs";
import { project } from "./project.mjs";

const FAMILIES = ["a", "b", "c"];
const LIMIT = { timeout: 120_000 };

/** The compiler is a child of the script, as in a real build. It reports its arguments, and is sent its exit status. */
const BUILD = `#!/bin/sh
[ "$1" != --check ] || exit "$CHECK_STATUS"
[ "$1" != --compile ] || { echo "$*" >> target/compiled; exit; }
[ "$1" != --assemble ] || shift
node compiler.cjs "$@" || exit 1
`;
const COMPILER = `
  const socket = require("node:net").connect(process.env.TEST_PORT, "127.0.0.1");
  socket.write(process.argv.slice(2).join(" "));
  socket.on("data", (status) => {
    if (Number(status)) console.error("error: expected <T>");
    process.exit(Number(status));
  });
`;

async function start(t, args = [], { isCurrent = false } = {}) {
  // Hooks run in order, and the server must end before its folder is removed.
  t.after(() => (server.kill(), closed));
  const { root, read, write } = project(t);
  write("static/catalogue.json", JSON.stringify({ protocols: FAMILIES.map((name) => ({ name, scenarios: [] })) }));
  for (const family of FAMILIES) write(`src/families/${family}/bin/engine-${family}.rs`);
  for (const site of ["dist", "target/partial-page", "target/dev-page"]) write(`${site}/index.html`, `<meta name="lamplight-build">\n</head>${site}`);
  write("scripts/build", BUILD);
  write("compiler.cjs", COMPILER);

  const listener = createServer().listen(0, "127.0.0.1");
  t.after(() => listener.close());
  await once(listener, "listening");
  const connections = on(listener, "connection");
  const env = { ...process.env, TEST_PORT: listener.address().port, CHECK_STATUS: isCurrent ? 0 : 1 };
  const server = spawn(process.execPath, [resolve("src/tools/site/live/main.mjs"), "--port", "0", "--order", "b", ...args], { cwd: root, env });
  const closed = once(server, "close");
  let output = "";
  for (const stream of [server.stdout, server.stderr]) stream.on("data", (text) => ((output += text), server.emit("output")));

  async function printed(pattern) {
    while (!pattern.test(output)) await once(server, "output");
    return pattern.exec(output)[0];
  }
  async function nextBuild(expected) {
    const [socket] = (await connections.next()).value;
    const ended = once(socket, "close");
    assert.equal(String(await once(socket, "data")), expected);
    return { ended, exit: (status) => socket.write(String(status)) };
  }
  const get = async (path) => (await fetch((await printed(/http:\S+(?= )/)) + path)).text();
  return { root, read, write, server, closed, printed, nextBuild, get, status: async () => JSON.parse(await get("live/status.json")) };
}

test("the first family is served while the others build, and only the whole site can be stored offline", LIMIT, async (t) => {
  const { nextBuild, get, status, printed, read, write } = await start(t);
  write("target/partial-page/part-1.js", "earlier");
  (await nextBuild("--preview --tours b")).exit(0);
  const rest = await nextBuild("--preview");
  assert.match(await get(""), /^<link .*live\/client\.js.*partial-page$/);
  assert.deepEqual((await status()).pending, ["a", "c", "lab"]);
  // The second job is compiled beside the first one's assembly, and then found to be up to date.
  assert.equal(read("target/compiled"), "--compile --preview --tours b\n--compile --preview\n--compile --preview\n");
  rest.exit(0);
  await printed(/Every protocol is ready/);
  assert.equal(await get(""), '<meta name="lamplight-build">\n</head>dist');
  assert.equal(await get("part-1.js"), "earlier", "an open page still finds its files");
});

test("a checker that the first round lacks arrives with the second, even for a single family", LIMIT, async (t) => {
  const { nextBuild, get, write } = await start(t, ["b"]);
  (await nextBuild("--preview --tours b")).exit(0);
  const second = await nextBuild("--preview b");
  const checker = get("checker-b-later_bg.wasm");
  write("target/partial-page/checker-b-0123456789abcdef_bg.wasm", "module");
  second.exit(0);
  assert.equal(await checker, "module");
});

test("a site that is up to date is served without a build", LIMIT, async (t) => {
  const { get } = await start(t, [], { isCurrent: true });
  assert.match(await get(""), /dist$/);
});

test("a failure behind the server is reported to the terminal and the pages", LIMIT, async (t) => {
  const { nextBuild, get, status, printed } = await start(t);
  (await nextBuild("--preview --tours b")).exit(0);
  (await nextBuild("--preview")).exit(1);
  await printed(/expected <T>[^]*still serves/);
  assert.equal((await status()).error, "error: expected <T>");
  assert.match(await get(""), /partial-page$/);
});

test("a failure of the first build ends the command", LIMIT, async (t) => {
  const { nextBuild, closed } = await start(t);
  (await nextBuild("--preview --tours b")).exit(1);
  assert.equal((await closed)[0], 1);
});

test("Ctrl-C ends the server and the compilers", LIMIT, async (t) => {
  const { root, nextBuild, server, closed } = await start(t);
  (await nextBuild("--preview --tours b")).exit(0);
  const { ended } = await nextBuild("--preview");
  server.kill("SIGINT");
  await ended;
  assert.equal((await closed)[0], 130);
  assert.deepEqual(readdirSync(join(root, "target/served")), []);
});

test("an edit interrupts the build, is shown first, and is retried after an error", LIMIT, async (t) => {
  const { nextBuild, write, status, printed, get } = await start(t, ["--dev"]);
  (await nextBuild("--dev b")).exit(0);
  const interrupted = await nextBuild("--dev");
  const { edition } = await status();
  write("src/families/b/wrong.rs");
  await interrupted.ended;
  (await nextBuild("--dev --edited b b")).exit(1);
  await printed(/will be retried/);
  write("src/families/b/right.rs");
  (await nextBuild("--dev --edited b b")).exit(0);
  (await nextBuild("--dev b")).exit(0);
  (await nextBuild("--dev")).exit(0);
  await printed(/Every protocol is ready/);
  assert.equal((await status()).edition, edition + 1);
  assert.equal((await status()).error, undefined);
  assert.match(await get(""), /^<link .*live\/client\.js/);
  write("src/core/protocol/shared.rs");
  await nextBuild("--dev");
});

test("a family that a reader waits for is in the next batch", () => {
  const plan = new Plan(["a", "b", "c", "d"], 2);
  plan.finish(plan.next());
  for (const family of ["d", "a", "unknown"]) plan.prefer(family);
  assert.deepEqual(plan.next(), { families: ["a", "d", "b"], added: ["d", "b"] });
});
