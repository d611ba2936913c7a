// Puts the npm packages together: `target/package/` and `target/package-figures/`, from the site of the last build and `src/web/embed/`.
//
//   node src/tools/site/package/package.mjs [--partial] [FOLDER OF THE PAGE [OUTPUT FOLDER]]

import { execFileSync } from "node:child_process";
import { copyFileSync, cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { bundleEmbed, bundleSingle, bundleWorker } from "../embed.mjs";
import { LICENSES_FILE } from "../labs/licenses.mjs";
import { packDocs } from "./package-docs.mjs";
import { BROWSER_FIELD, LOCATORS, writeLocators } from "./package-locators.mjs";
import { packSite } from "./package-site.mjs";
import { writeSmallPackage } from "./small-package.mjs";

const { values, positionals } = parseArgs({ allowPositionals: true, options: { partial: { type: "boolean" } } });
const [dist = "dist", out = "target/package"] = positionals;
const isPartial = existsSync(join(dist, "partial.json"));
if (isPartial && !values.partial) {
  console.error(`Cannot package ${dist}: it is a partial site, which lacks some protocols. Run \`make package\` to build and package the whole site.`);
  process.exit(1);
}
const [, version] = /^version = "(.+)"$/m.exec(readFileSync("Cargo.toml", "utf8"));
// The root manifest, which an install from Git uses, points into target/package/. The package's own is the same without that prefix.
const manifest = JSON.parse(readFileSync("package.json", "utf8").replaceAll("target/package/", ""));
if (manifest.version !== version) throw new Error(`package.json has version ${manifest.version}, but Cargo.toml has ${version}`);
for (const field of ["private", "files", "scripts"]) delete manifest[field];

// tests/package.mjs leaves a tarball beside the folder, which must not outlive it.
for (const path of [out, `${out}.tgz`]) rmSync(path, { recursive: true, force: true });
mkdirSync(join(out, "engines"), { recursive: true });

const engines = {};
for (const name of readdirSync(dist)) {
  const [, protocol, hash] = /^engine-(.+)-([0-9a-f]{16})\.js$/.exec(name) ?? [];
  if (!protocol) continue;
  const stem = name.slice(0, -".js".length);
  const glue = readFileSync(join(dist, name), "utf8").replaceAll(`${stem}_`, `${protocol}_`);
  const [script, wasm] = [`./engines/${name}`, `./engines/${protocol}_bg.wasm`];
  // The names without a hash are public exports.
  writeFileSync(join(out, "engines", `${protocol}.js`), glue);
  copyFileSync(join(dist, `${stem}_bg.wasm`), join(out, wasm));
  // The element loads URLs with a content hash, so that a cache does not pair a new script with old WebAssembly.
  writeFileSync(join(out, script), glue);
  engines[protocol] = { script, scriptUrl: script, wasm, hash };
}
await bundleEmbed({ outdir: out, engines, site: "undefined", entries: ["lamplight", "package"], external: [...LOCATORS, "./retry-import.js"] });
// Minifying would drop the comments that tell bundlers to ignore its dynamic import.
copyFileSync("src/web/embed/retry-import.js", join(out, "retry-import.js"));
await bundleWorker({ outdir: out });
for (const protocol of Object.keys(engines)) {
  const [script, wasm] = [join(out, engines[protocol].script), join(out, engines[protocol].wasm)];
  await bundleSingle({ outfile: join(out, "single", `lamplight-${protocol}.js`), protocol, script, wasm });
}
copyFileSync("src/web/embed/lamplight.css", join(out, "lamplight.css"));
cpSync("src/tools/site/package/plugins", join(out, "plugins"), { recursive: true, filter: (path) => !path.includes("__pycache__") });
cpSync(join(dist, "embed/posters"), join(out, "posters"), { recursive: true });
writeLocators(out, engines);
packSite(dist, out);

const commit = () => {
  try {
    return execFileSync("git", ["rev-parse", "HEAD"], { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }).trim();
  } catch {
    return "unknown";
  }
};
for (const name of ["LICENSE-APACHE", "LICENSE-MIT"]) copyFileSync(name, join(out, name));
copyFileSync(join(dist, LICENSES_FILE), join(out, LICENSES_FILE));
for (const name of readdirSync("src/web/embed").filter((name) => name.endsWith(".d.ts"))) copyFileSync(join("src/web/embed", name), join(out, name));
const json = (name, value) => writeFileSync(join(out, name), `${JSON.stringify(value, null, 2)}\n`);
const protocols = Object.keys(engines).filter((name) => name !== "lab");
const partialNotice = `This is a partial package, which has only these protocols: ${protocols.join(", ")}.`;
json("package.json", {
  ...manifest,
  // npm names the tarball after the version, and refuses to publish a private package.
  ...(isPartial && { version: `${version}-partial`, description: partialNotice, private: true }),
  browser: BROWSER_FIELD,
  sideEffects: ["./lamplight.js", "./engine-worker.js", "./single/*", "./lamplight.css"],
});
await packDocs(out);
if (isPartial) writeFileSync(join(out, "README.md"), `> **${partialNotice}**\n\n${readFileSync(join(out, "README.md"), "utf8")}`);
// What it was made of, for whoever has to tell one build from another.
json("provenance.json", { version, commit: commit(), rust: readFileSync("rust-toolchain.toml", "utf8").match(/channel = "(.+)"/)?.[1], protocols });
await writeSmallPackage(out, `${out}-figures`, engines);
console.log(`${out}: ${protocols.length} protocols, version ${version}`);
if (isPartial) console.log(partialNotice);
