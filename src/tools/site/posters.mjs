// Writes the posters: the opening stage of every built-in scenario, drawn by its engine and shown until that engine has loaded.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { POSTER_SIZES } from "../../web/embed/poster-sizes.js";
import { findEngines } from "../../../scripts/families.mjs";
import { THUMBNAIL, topics } from "./catalogue-section.mjs";
import { minified, withFallbackColours, withoutKey } from "./poster-svg.mjs";
import { namedStory } from "./tours.mjs";

/** Adds the current stage of `cluster` to `files` under each of `paths`, in both languages and every size, after `edit` has changed it. */
async function add(files, cluster, paths, sizes = POSTER_SIZES, edit = (svg) => svg) {
  for (const lang of ["en", "zh"]) {
    await cluster.speak(lang);
    for (const { suffix, width, height, parts } of sizes) {
      const svg = withFallbackColours(minified(edit(await cluster.draw({ picture: "poster", width, height, parts }))));
      for (const path of paths) files.set(`${path}.${lang}${suffix}.svg`, svg);
    }
  }
}

/** The posters of one protocol, by their paths from the element's folder. */
async function draw(Cluster, { name, scenarios }) {
  const files = new Map();
  const pictured = topics().flatMap(({ systems }) => systems.map(({ shown }) => shown.id));
  for (const [at, { id, point }] of scenarios.entries()) {
    const cluster = await Cluster.open({ scenario: id, carrier: "thread" });
    await add(files, cluster, (at === 0 ? [id, name] : [id]).map((path) => `posters/${path}`));
    if (pictured.includes(id)) {
      const story = namedStory(id);
      if (story) await cluster.load({ file: story, carrier: "thread" });
      await cluster.seek(point);
      // Without the story's parts, named nodes get the simpler picture.
      const parts = story && { shown: /^show (.+)/m.exec(story)?.[1].split(" ") };
      await add(files, cluster, [`../learn/posters/${name}`], [{ ...THUMBNAIL, parts }], withoutKey);
    }
    cluster.close();
  }
  return files;
}

/** Writes them into `folder`, which holds the element: `posters/raft/calm.en.svg`, and `posters/raft.en.svg` for a protocol alone. */
export async function writePosters(folder, cached) {
  const { Cluster, protocols } = await import(pathToFileURL(resolve(folder, "cluster.js")));
  const catalogue = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  const palette = readFileSync("styles/colours.css", "utf8");
  for (const { family, protocol } of findEngines().filter(({ protocol }) => protocols().includes(protocol))) {
    const listing = catalogue.protocols.find(({ name }) => name === protocol);
    const stories = listing.scenarios.flatMap(({ id }) => namedStory(id) ?? []);
    for (const [path, svg] of await cached({ name: `posters/${protocol}`, family, inputs: [listing, palette, ...stories] }, () => draw(Cluster, listing))) {
      const file = join(folder, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, svg);
    }
  }
}
