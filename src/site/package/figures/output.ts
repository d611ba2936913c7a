// Collects the files that a site's figures need.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import type { Prepared } from "../../../embed/prepared.ts";

const ROOT = new URL("../", import.meta.url);
const ALWAYS = ["lamplight.js", "lamplight.css", "LICENSE-MIT", "LICENSE-APACHE", "third-party-licenses.txt"];

export class Output {
  readonly prepared: Prepared = { recordings: new Map(), posters: new Map(), fences: new Map(), sources: new Map() };
  readonly protocols = new Set<string>();
  /** Whether some figure's protocol is unknown. */
  needsAll = false;
  needsEditor = false;
  readonly #files = new Map<string, Buffer>();

  /** Adds a file under a name that changes with its content, and returns its path. */
  add(content: string | Buffer, extension: string): string {
    const path = `figures/${createHash("sha256").update(content).digest("hex").slice(0, 16)}.${extension}`;
    this.#files.set(path, Buffer.from(content));
    return path;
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
    return new Map([...this.#files, ["poster-url.js", Buffer.from(locator)]]);
  }

  /** Copies a file of the package with the modules beside it that it names. */
  #copyText(name: string): void {
    if (this.#files.has(name) || (name === "editor.js" && !this.needsEditor && !this.needsAll)) return;
    const text = readFileSync(new URL(name, ROOT), "utf8").replace(/^\/\/# sourceMappingURL=.*\n/m, "");
    this.#files.set(name, Buffer.from(text));
    for (const [, other] of text.matchAll(/"\.\/([\w-]+\.js)"/g)) this.#copyText(other);
  }
}
