// Builds the site around the page that Trunk has compiled: adds the engines, checkers, analysis tools, protocol sources, widget,
// posters, lessons, welcome page and service worker. Trunk runs it on its staging directory as the post_build hook (Trunk.toml).
// Except in a development build, it also minifies scripts and style sheets.

import { copyFileSync, cpSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { extname, join, sep } from "node:path";
import { addAnalysis } from "./analysis.mjs";
import { bundleEmbed } from "./embed.mjs";
import { findEngines } from "../../scripts/families.mjs";
import { addHistory } from "./history.mjs";
import { placeLabEngine } from "./labs/engine.mjs";
import { addLabPanel } from "./labs/panel.mjs";
import { lessonLinks } from "./lessons/lesson-pages.mjs";
import { buildLessons } from "./lessons/lessons.mjs";
import { placeModule } from "./modules.mjs";
import { addOfflineSupport } from "./offline.mjs";
import { writePosters } from "./posters.mjs";

const { FAMILY, LAMPLIGHT_PROFILE, NODE_TOOLS_DIR, TRUNK_STAGING_DIR: staging } = process.env;
if (!LAMPLIGHT_PROFILE) throw new Error("run scripts/build instead of trunk: it sets up the tools");
const { buildSync, transformSync } = createRequire(join(NODE_TOOLS_DIR, "package.json"))("esbuild");
const isRelease = LAMPLIGHT_PROFILE !== "dev";
const page = join(staging, "index.html");
const built = findEngines(FAMILY);

// "Why?" shows the lines that ran, from the files that were compiled.
for (const folder of new Set(["src/protocol", ...built.map(({ family }) => `src/families/${family}/protocol`)])) {
  const filter = (path) => path.endsWith(".rs") || statSync(path).isDirectory();
  cpSync(folder, join(staging, "source", folder), { recursive: true, filter });
}

// Each engine gets a name that changes with its content.
const engines = {};
const places = [];
let document = readFileSync(page, "utf8");
// The labs have no posters, so none of their scenarios is listed.
const lab = FAMILY ? [] : [{ family: "lab", protocol: "lab", scenarios: [] }];
for (const { protocol, scenarios } of [...built, ...lab]) {
  const name = `engine-${protocol}`;
  const named = protocol === "lab" ? placeLabEngine(LAMPLIGHT_PROFILE, staging) : placeModule(name, LAMPLIGHT_PROFILE, staging);
  engines[protocol] = { script: `../${named}.js`, wasm: `../${named}_bg.wasm` };
  places.push(`<link id="${name}" rel="engine" href="./${named}.js" data-wasm="./${named}_bg.wasm" data-scenarios="${scenarios.join(" ")}">`);
}
// The page's module imports these scripts, which the browser would learn only when it has that.
for (const path of readdirSync(join(staging, "snippets"), { recursive: true }).filter((name) => name.endsWith(".js"))) {
  const address = `./snippets/${path.split(sep).join("/")}`;
  places.push(`<link rel="modulepreload" href="${address}">`);
  if (path.endsWith("engines.js")) document = document.replace(' data-welcome=', () => ` data-engines="${address}" data-welcome=`);
}
document = document.replace("<!-- engines -->", () => places.join("\n  "));
if (!places.length || !document.includes(places[0])) throw new Error("the document has no place for the engines");
// A build of one family has no welcome page, and opens that family's first scenario instead of the catalogue's.
if (FAMILY) document = document.replace(/ data-welcome="[^"]*"/, ` data-home="${built[0].scenarios[0]}"`);
writeFileSync(page, document);

const define = { ...addAnalysis(staging, built, LAMPLIGHT_PROFILE), ...addLabPanel(staging), ...addHistory(staging, LAMPLIGHT_PROFILE) };
buildSync({ entryPoints: ["static/start.js"], outdir: staging, define, bundle: true, format: "esm", target: "es2022", external: ["./learn/*"] });

if (isRelease) {
  for (const name of readdirSync(staging, { recursive: true })) {
    const loader = { ".js": "js", ".css": "css" }[extname(name)];
    if (!loader) continue;
    const path = join(staging, name);
    const options = { loader, minify: true, target: "es2022", legalComments: "none", sourcefile: name };
    writeFileSync(path, transformSync(readFileSync(path, "utf8"), options).code);
  }
}

// After the rest was minified, because it is made whole at once.
const embed = { outdir: join(staging, "embed"), engines, minify: isRelease };
await bundleEmbed({ ...embed, site: 'new URL("../", import.meta.url).href' });
const copy = (from, to) => copyFileSync(from, join(staging, to));
copy("src/embed/frame.html", "embed.html");
copy("src/embed/gallery.html", "gallery.html");
buildSync({ entryPoints: ["styles/gallery.css"], outdir: embed.outdir, bundle: true, minify: isRelease });
copy("src/embed/lamplight.css", "embed/lamplight.css");
await writePosters(embed.outdir);
// Their text is read in the engines, and what it claims is checked.
const courses = await buildLessons(staging, { family: FAMILY, isQuick: LAMPLIGHT_PROFILE !== "web" });
writeFileSync(page, readFileSync(page, "utf8").replace("</head>", () => `${lessonLinks(courses)}</head>`));

addOfflineSupport(staging, [...built, ...lab]);
