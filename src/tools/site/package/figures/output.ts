// Collects the files that a site's figures need.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import type { Desired } from "../../../../web/embed/desired.ts";
import { type Prepared, posterKey, recordingKey } from "../../../../web/embed/prepared.ts";
import { firstModules } from "../../first-modules.mjs";

const ROOT = new URL("../", import.meta.url);
const ALWAYS = ["lamplight.js", "lamplight.css", "LICENSE-MIT", "LICENSE-APACHE", "third-party-licenses.txt"];

/** The URL of an engine's WebAssembly in the package: its path up to the extension, its protocol, the extension and the hash. */
const ENGINE_URL = /(engines\/([\w-]+)_bg)(\.wasm[.a-z]*)\?hash=(\w+)/g;

/** A fence in `stills.json`, which the plugins in `src/tools/site/package/plugins/` read. */
interface FenceStill {
  /** Without its comments. */
  script: string;
  attributes: Record<string, string>;
  /** The element's content, by language. */
  en: string;
  zh: string;
}

/** Names a script, a `src` or a link in `stills.json` without revealing it. The plugins compute the same. */
export const digestOf = (text: string) => createHash("sha256").update(text.trim().replace(/\s+/g, " ")).digest("hex");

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
  addStill(script: string, fence: Pick<FenceStill, "script" | "attributes">, lang: string, html: string): void {
    const key = digestOf(script);
    const still = this.#stills.get(key) ?? { ...fence, en: html, zh: html };
    this.#stills.set(key, { ...still, [/^zh/i.test(lang) ? "zh" : "en"]: html });
  }

  /** Gives a figure the recordings and posters of another. A page may have a script with or without its comments. */
  share(from: Desired, to: Desired): void {
    const { recordings, posters } = this.prepared;
    const recorded = recordings.get(recordingKey(from));
    const drawn = posters.get(posterKey(from));
    if (recorded) recordings.set(recordingKey(to), recorded);
    if (drawn) posters.set(posterKey(to), drawn);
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
    this.#copyEngines();
    const tables = Object.entries(this.prepared).map(([name, table]) => `  ${name}: new Map(${JSON.stringify([...table])}),\n`);
    const locator = String(this.#files.get("poster-url.js")).replace("PREPARED = undefined", () => `PREPARED = {\n${tables.join("")}}`);
    const owners = Object.fromEntries([...this.#owners].map(([path, digests]) => [path, [...digests]]));
    const stills = { modules: firstModules((name) => String(this.#files.get(name))), fences: Object.fromEntries(this.#stills), owners };
    return new Map([...this.#files, ["poster-url.js", Buffer.from(locator)], ["stills.json", Buffer.from(JSON.stringify(stills))]]);
  }

  /** A CDN may ignore a query string, so each engine's hash moves from there into its file's name. */
  #copyEngines(): void {
    const names = readdirSync(new URL("engines", ROOT));
    const locator = String(this.#files.get("engines.js")).replace(ENGINE_URL, (_, stem: string, protocol: string, extension: string, hash: string) => {
      const hashed = `${stem}-${hash}${extension}`;
      const script = names.find((name) => /^engine-(.+)-[0-9a-f]{16}\.js$/.exec(name)?.[1] === protocol);
      if (script && (this.needsAll || this.protocols.has(protocol))) {
        this.#files.set(`engines/${script}`, readFileSync(new URL(`engines/${script}`, ROOT)));
        this.#files.set(hashed, readFileSync(new URL(stem + extension, ROOT)));
      }
      return hashed;
    });
    this.#files.set("engines.js", Buffer.from(locator));
  }

  /** Copies a file of the package with the modules beside it that it names. */
  #copyText(name: string): void {
    if (this.#files.has(name) || (name === "editor.js" && !this.needsEditor && !this.needsAll)) return;
    const text = readFileSync(new URL(name, ROOT), "utf8").replace(/^\/\/# sourceMappingURL=.*\n/m, "");
    this.#files.set(name, Buffer.from(text));
    for (const [, other] of text.matchAll(/"\.\/([\w-]+\.js)"/g)) this.#copyText(other);
  }
}
