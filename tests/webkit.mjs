// A smoke test in WebKit, Safari's engine: the workbench, the widget and a lesson each step a cluster and draw it in colour.
//
//   node tests/webkit.mjs     after `make build`; PAGE=FOLDER tests another build. Installs WebKitGTK's driver and Xvfb with apt-get.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { serve } from "../src/tools/site/serve.mjs";
import { waitFor } from "./e2e/support/reader.js";

const ARROW_RIGHT = "\uE014";
const REQUEST_MS_MAX = 120_000;

const has = (program) => spawnSync("sh", ["-c", `command -v ${program}`]).status === 0;

function install() {
  if (["WebKitWebDriver", "xvfb-run", "xauth"].every(has)) return;
  const packages = "webkit2gtk-driver xvfb xauth";
  const command = `source scripts/env.sh; as_root env DEBIAN_FRONTEND=noninteractive sh -c "apt-get update && apt-get install -y --no-install-recommends ${packages}"`;
  const { status } = spawnSync("bash", ["-c", command], { stdio: "inherit" });
  assert.equal(status, 0, `The WebKit test needs these Debian packages: ${packages}`);
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Runs `use` with a WebDriver session. */
async function withWebKit(use) {
  const port = await freePort();
  // In a process group of its own, so that Xvfb and the browser end with it.
  const driver = spawn("xvfb-run", ["-a", "-s", "-screen 0 1400x1000x24", "WebKitWebDriver", `--port=${port}`], { detached: true, stdio: "ignore" });
  const stop = () => driver.exitCode === null && process.kill(-driver.pid);
  process.once("exit", stop).once("SIGINT", () => process.exit(130));
  const request = async (method, path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body), signal: AbortSignal.timeout(REQUEST_MS_MAX) });
    const { value } = await response.json();
    assert.ok(response.ok, `${path}: ${value?.error}: ${value?.message}`);
    return value;
  };
  driver.unref();
  await waitFor("WebKitWebDriver starts", () => request("GET", "/status").catch(() => undefined));
  const { sessionId, capabilities } = await request("POST", "/session", { capabilities: {} });
  const post = (command, body) => request("POST", `/session/${sessionId}/${command}`, body);
  try {
    console.log(`WebKitGTK ${capabilities.browserVersion}`);
    await use({
      goto: (url) => post("url", { url }),
      evaluate: (script, ...args) => post("execute/sync", { script: `return (${script})(...arguments)`, args }),
      press: (value) => post("actions", { actions: [{ type: "key", id: "keyboard", actions: ["keyDown", "keyUp"].map((type) => ({ type, value })) }] }),
    });
  } finally {
    await request("DELETE", `/session/${sessionId}`);
  }
}

/** In the page: the current step and the fill of each node, once the first cluster is drawn. */
function readCluster() {
  const element = document.querySelector("lamplight-cluster");
  element?.scrollIntoView();
  const parties = [...((element ? element.shadowRoot : document)?.querySelectorAll(".stage .party") ?? [])];
  const step = element ? element.state?.()?.place.step : document.querySelector(".transport-figures strong")?.textContent.match(/\d+/)?.[0];
  const fills = parties.flatMap((party) => [...party.querySelectorAll("circle, rect")].map((shape) => getComputedStyle(shape).fill));
  return parties.length && step !== undefined ? { step: Number(step), fills: fills.filter((fill) => fill !== "none") } : null;
}

const PAGES = { workbench: "#raft/calm", widget: "embed.html#scenario=paxos/calm", lesson: "learn/hashing/5-a-node-joins.html" };

install();
const site = await serve({ folder: process.env.PAGE || "dist" });
try {
  await withWebKit(async (browser) => {
    for (const [name, address] of Object.entries(PAGES)) {
      await browser.goto(site.url + address);
      const { step } = await waitFor(`the ${name} draws a cluster`, () => browser.evaluate(readCluster));
      await browser.evaluate(() => document.querySelector("lamplight-cluster")?.shadowRoot.querySelector("[part~=step]").focus());
      await browser.press(ARROW_RIGHT);
      const { fills } = await waitFor(`the ${name} steps`, async () => {
        const cluster = await browser.evaluate(readCluster);
        return cluster?.step > step && cluster;
      });
      assert.ok(fills.length >= 3, `the ${name} has filled nodes`);
      assert.ok(!fills.includes("rgb(0, 0, 0)"), `the ${name} has black nodes: ${fills}`);
      console.log(`ok: the ${name} steps a cluster in colour`);
    }
  });
} finally {
  await site.close();
}
