// Collects the files that a site's figures need.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import type { Prepared } from "../../../embed/prepared.ts";
import { firstModules } from "../../first-modules.mjs";

const ROOT = new URL("../", import.meta.url);
const ALWAYS = ["lamplight.js", "lamplight.css", "LICENSE-MIT", "LICENSE-APACHE", "third-party-licenses.txt"];

/** A fence in `stills.json`, which the plugins in `src/site/package/plugins/` read. */
interface FenceStill {
  attributes: Record<string, string>;
  /** The element's content, by language. */
  en: string;
  zh: string;
}

/** Names a script, a `src` or a link in `stills.json` without revealing it. The plugins compute the same. */
const digestOf = (text: string) => createHash("sha256").update(text.trim().replace(/\s+/g, " ")).digest("hex");

export class Output {
  readonly prepared: Prepared = { recordings: new Map(), posters: new Map(), fences: new Map(), sources: new Map() };
  readonly protocols = new Set<string>();
  /** Whether some figure's protocol is unknown. */
  needsAll = false;
  needsEditor = false;
  readonly #files = new Map<string, Buffer>();
  /** By the digest of the script. */
  readonly #stills = new Map<string, FenceStill>();
  /** The digests of the figures that need each file, so that a plugin can remove the files of pages that it has not built. */
  readonly #owners = new Map<string, Set<string>>();

  /** The first language also serves a page in the other one, for a figure that sets its own. */
  addStill(script: string, attributes: [string, string][], lang: string, html: string): void {
    const key = digestOf(script);
    const still = this.#stills.get(key) ?? { attributes: Object.fromEntries(attributes), en: html, zh: html };
    this.#stills.set(key, { ...still, [/^zh/i.test(lang) ? "zh" : "en"]: html });
  }

  /** Adds a file under a name that changes with its content, and returns its path. */
  add(content: string | Buffer, extension: string): string {
    const path = `figures/${createHash("sha256").update(content).digest("hex").slice(0, 16)}.${extension}`;
    this.#files.set(path, Buffer.from(content));
    return path;
  }

  /** Records that a figure needs these files. `source` is its `src`, link or script, and is empty for a built-in scenario. */
  addOwner(source: string, files: { path: string }[]): void {
    for (const { path } of files) this.#owners.set(path, (this.#owners.get(path) ?? new Set<string>()).add(digestOf(source)));
  }

  /** Takes only what lets an author preview the figures of drafts, which is their engines. */
  addDrafts(drafts: Output): void {
    for (const protocol of drafts.protocols) this.protocols.add(protocol);
    this.needsAll ||= drafts.needsAll;
    this.needsEditor ||= drafts.needsEditor;
    // The element warns of a block that has no entry.
    for (const key of drafts.prepared.fences.keys()) this.prepared.fences.set(key, this.prepared.fences.get(key) ?? []);
  }

  files(): Map<string, Buffer> {
    for (const name of ALWAYS) this.#copyText(name);
    const names = readdirSync(new URL("engines", ROOT));
    for (const name of names) {
      const protocol = /^engine-(.+)-[0-9a-f]{16}\.js$/.exec(name)?.[1];
      if (!protocol || !(this.needsAll || this.protocols.has(protocol))) continue;
      const wasm = names.find((other) => other.startsWith(`${protocol}_bg.wasm`));
      for (const path of [`engines/${name}`, `engines/${wasm}`]) this.#files.set(path, readFileSync(new URL(path, ROOT)));
    }
    const tables = Object.entries(this.prepared).map(([name, table]) => `  ${name}: new Map(${JSON.stringify([...table])}),\n`);
    const locator = String(this.#files.get("poster-url.js")).replace("PREPARED = undefined", () => `PREPARED = {\n${tables.join("")}}`);
    const owners = Object.fromEntries([...this.#owners].map(([path, digests]) => [path, [...digests]]));
    const stills = { modules: firstModules((name) => String(this.#files.get(name))), fences: Object.fromEntries(this.#stills), owners };
    return new Map([...this.#files, ["poster-url.js", Buffer.from(locator)], ["stills.json", Buffer.from(JSON.stringify(stills))]]);
  }

  /** Copies a file of the package with the modules beside it that it names. */
  #copyText(name: string): void {
    if (this.#files.has(name) || (name === "editor.js" && !this.needsEditor && !this.needsAll)) return;
    const text = readFileSync(new URL(name, ROOT), "utf8").replace(/^\/\/# sourceMappingURL=.*\n/m, "");
    this.#files.set(name, Buffer.from(text));
    for (const [, other] of text.matchAll(/"\.\/([\w-]+\.js)"/g)) this.#copyText(other);
  }
}
