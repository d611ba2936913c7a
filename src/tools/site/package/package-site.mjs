// @ts-check
// Adds the site and the `lamplight` command to the package, under `bin/`.

import { chmodSync, cpSync, existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, posix, sep } from "node:path";
import { gzipSync } from "node:zlib";
import { withoutDiscovery } from "../discovery.mjs";
import { engineVersion } from "../engine-version.mjs";
import { bundle, tools } from "../labs/bundle.mjs";
import { labIds, readLab } from "../labs/content.mjs";
import { IMAGE_FILES } from "./figures/image-files.mjs";
import { contentOf } from "./npx/copy-site.mjs";

/**
 * The engines and posters that the package already has are not stored again. `bin/site.json` maps each path of the site to its
 * file, relative to `bin/`.
 * @param {string} dist The built site.
 * @param {string} out The package's folder.
 */
export function packSite(dist, out) {
  const bin = join(out, "bin");
  /** @type {Record<string, string>} */
  const files = {};
  const names = readdirSync(dist, { recursive: true, encoding: "utf8" }).sort().filter((name) => statSync(join(dist, name)).isFile());
  for (const [path, source] of withoutDiscovery(new Map(names.map((name) => [name.replaceAll(sep, "/"), join(dist, name)])))) {
    const content = contentOf(source);
    const packaged = path
      .replace(/^engine-(.+)-[0-9a-f]{16}_bg/, "engines/$1_bg")
      .replace(/^engine-/, "engines/engine-")
      .replace(/^embed\/posters\//, "posters/");
    const shared = posix.join("..", packaged);
    const isShared = existsSync(join(bin, shared)) && readFileSync(join(bin, shared)).equals(content);
    files[path] = isShared ? shared : `site/${path}`;
    if (isShared) continue;
    mkdirSync(dirname(join(bin, "site", path)), { recursive: true });
    writeFileSync(join(bin, "site", path), content);
  }
  writeFileSync(join(bin, "site.json"), JSON.stringify(files));
  for (const name of readdirSync("src/tools/site/package/npx")) {
    const source = readFileSync(join("src/tools/site/package/npx", name), "utf8").replaceAll('"../../../../web/embed/', '"./').replaceAll("../figures/index.ts", "./figures.mjs");
    writeFileSync(join(bin, name), source.replace('"../../serve.mjs"', '"./serve.mjs"').replace('"../../../lab/grade.ts"', '"./grade.mjs"'));
  }
  const labs = labIds().filter((id) => id !== "playground").map(readLab).map(({ id, checks, reference }) => ({ id, checks, reference }));
  // Some libraries are CommonJS, and require modules of Node.
  const banner = { js: 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);' };
  writeFileSync(join(bin, "grade.mjs"), bundle("src/tools/lab/grade.ts", { platform: "node", banner, define: { LABS: JSON.stringify(labs) } }));
  // These commands read only Unicode, so the platform's decoder is enough. That saves 400 KB of tables.
  const decoder = "@exodus/bytes/encoding-browser.js";
  const alias = { [decoder]: tools.resolve(decoder).replace(/js$/, "browser.js") };
  writeFileSync(join(bin, "figures.mjs"), bundle("src/tools/site/package/figures/index.ts", { platform: "node", alias }));
  writeFileSync(join(bin, "images.mjs"), bundle("src/tools/site/package/figures/images.ts", { platform: "node", banner, minify: true }));
  // PDFKit's bundled code reads it from beside itself.
  cpSync(tools.resolve("unicode-properties/data.trie"), join(bin, "data.trie"));
  for (const [name, path] of Object.entries(IMAGE_FILES)) writeFileSync(join(bin, name), gzipSync(readFileSync(tools.resolve(path)), { level: 9 }));
  cpSync("src/tools/site/serve.mjs", join(bin, "serve.mjs"));
  const stdin = { contents: 'export { default as send } from "send"; export { contentType } from "mime-types";', resolveDir: "." };
  writeFileSync(join(bin, "server-libraries.mjs"), bundle("", { entryPoints: [], stdin, platform: "node", banner, minify: true }));
  cpSync("src/web/embed/engine-manifest.js", join(bin, "engine-manifest.js"));
  writeFileSync(join(bin, "engine-version.json"), JSON.stringify(engineVersion()));
  chmodSync(join(bin, "lamplight.mjs"), 0o755);
}
