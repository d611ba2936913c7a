// The package as others have it: packed, installed into an empty folder, used in Node and built by Vite.

import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { findEngines } from "../scripts/families.mjs";

const VITE = "8.3.8";

let wrong = 0;
const expect = (is, what) => {
  if (is) return;
  wrong += 1;
  console.error(`not so: ${what}`);
};
const run = (program, args, cwd) => execFileSync(program, args, { cwd, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });

const folder = mkdtempSync(join(tmpdir(), "lamplight-package-"));
try {
  // npm 11 prints an array, and npm 12 an object keyed by the package's name.
  const packed = Object.values(JSON.parse(run("npm", ["pack", "--json", "--pack-destination", ".."], resolve("target/package"))));
  // Packing is slow, so the host tests reuse this file.
  const archive = resolve("target/package.tgz");
  renameSync(join("target", packed[0].filename), archive);
  writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "empty", private: true, type: "module" }));
  run("npm", ["install", "--no-fund", "--no-audit", "--loglevel=error", "--ignore-scripts=false", archive, `vite@${VITE}`], folder);

  // Site generators treat a copied README as a page, and VitePress and Jekyll evaluate double braces in it.
  expect(!readFileSync("target/package/README.md", "utf8").includes("{{"), "a README without template syntax");

  // webpack warns about an import() of an expression, unless a comment tells it not to. Minifying drops that comment.
  for (const name of readdirSync("target/package").filter((name) => name.endsWith(".js"))) {
    expect(!/\bimport\([\w$]/.test(readFileSync(join("target/package", name), "utf8")), `${name} imports only literals`);
  }

  const { Cluster, protocols } = await import(pathToFileURL(join(folder, "node_modules/lamplight/package.js")));
  expect(String(protocols()) === String(findEngines().map(({ protocol }) => protocol)), `the protocols of the catalogue: ${protocols()}`);
  for (const protocol of protocols()) {
    const cluster = await Cluster.open({ protocol });
    expect(cluster.carrier === "thread", `${protocol}: Node's own thread carries it`);
    const begun = cluster.state().place.step;
    expect((await cluster.step(5)) === begun + 5, `${protocol}: five steps`);
    const link = await cluster.link();
    const digest = await cluster.digest();
    const again = await Cluster.open({ link: `https://example.org/#${link}` });
    expect(again.state().place.protocol === protocol, `${protocol}: a link names its protocol`);
    expect((await again.digest()) === digest, `${protocol}: a link is the same run`);
    expect(again.state().place.step === begun + 5, `${protocol}: and the same moment`);
    const { n1 } = await cluster.facts();
    expect(n1?.up === true, `${protocol}: facts have names: ${JSON.stringify(n1)}`);
    for (const one of [cluster, again]) one.close();
  }

  // The guide's own example, as it stands there.
  const guide = readFileSync("docs/guides/EMBEDDING.md", "utf8");
  const [, example] = /```js\n(import \{ Cluster \}[^`]+)```/.exec(guide) ?? [];
  writeFileSync(join(folder, "example.js"), example ?? "");
  const printed = run(process.execPath, ["example.js"], folder).split("\n");
  expect(/is the leader/.test(printed[0]), `the guide's example prints who leads: ${printed[0]}`);
  expect(printed.some((text) => text.startsWith("run=")), "and a link");

  // One file with everything.
  await import(pathToFileURL(join(folder, "node_modules/lamplight/single/lamplight-paxos.js")));
  const single = await globalThis.lamplight.Cluster.open({ protocol: "paxos" });
  const whole = await Cluster.open({ protocol: "paxos" });
  expect((await single.seek(50)) === (await whole.seek(50)), "the single file runs");
  expect((await single.digest()) === (await whole.digest()), "the same bytes");

  const cluster = await Cluster.open({ scenario: "raft/calm", seed: 7n, settings: { nodes: 3 } });
  const seen = [];
  const end = cluster.subscribe(({ place }) => seen.push(place.step));
  await cluster.until("any node leads");
  expect(await cluster.holds("any node leads"), "somebody leads of three");
  expect(cluster.state().stage.parties.filter(({ address }) => "node" in address).length === 3, "three nodes");
  end();
  await cluster.intervene({ crash: { node: 0 } });
  expect(await cluster.holds("n1 is down"), "n1 is down");
  expect(seen.length === 2, "a subscriber is called now and after each change, until it ends that");
  expect((await cluster.exportSvg()).startsWith("<svg"), "the stage as SVG");
  let refusal = "";
  await cluster.load({ scenario: "raft/nothing" }).catch((error) => (refusal = error.message));
  expect(refusal.includes("raft/nothing"), `what is refused is said: ${refusal}`);
  expect(await cluster.holds("n1 is down"), "and what is open stays open");
  refusal = "";
  await cluster.until("n9 leads").catch((error) => (refusal = error.message));
  expect(/n9/.test(refusal), `a node that is not there is said: ${refusal}`);
  cluster.close();

  // A page of Vite.
  mkdirSync(join(folder, "src"));
  writeFileSync(join(folder, "index.html"), '<link rel="icon" href="data:,"><lamplight-cluster scenario="raft/calm"></lamplight-cluster><script type="module" src="/src/main.js"></script>');
  writeFileSync(join(folder, "src/main.js"), 'import "lamplight/element";\nimport { Cluster } from "lamplight";\nwindow.Cluster = Cluster;\n');
  run("node_modules/.bin/vite", ["build", "--logLevel", "error"], folder);
  const assets = readdirSync(join(folder, "dist/assets"));
  expect(assets.filter((name) => name.endsWith(".wasm")).length === [...protocols(), "lab"].length, `each engine is one asset: ${assets}`);
  expect(assets.some((name) => /worker/.test(name)), `and so is the worker: ${assets}`);
  expect(existsSync(join(folder, "dist/index.html")), "Vite builds it");
  // For the end-to-end tests, which open it.
  rmSync("target/vite-site", { recursive: true, force: true });
  run("cp", ["-r", join(folder, "dist"), resolve("target/vite-site")], folder);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
if (!wrong) console.log("packed, installed, used in Node, built by Vite");
process.exit(wrong ? 1 : 0);
