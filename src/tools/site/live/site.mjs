// @ts-check
// Serves a site that is still being built. Its pages get `client.js`, which no built folder contains.

import { EventEmitter, once } from "node:events";
import { mkdirSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { siteEngines } from "../../../../scripts/families.mjs";
import { LATER, linkOrCopy } from "../modules.mjs";
import { STAMP } from "../offline.mjs";
import { serve } from "../serve.mjs";

/**
 * @typedef {object} Status What the pages poll.
 * @property {number} revision Changes with each build.
 * @property {number} edition Changes with each build that shows an edit, and with each start of the server.
 * @property {string[]} built
 * @property {string[]} pending
 * @property {Record<string, string>} familyOf By protocol.
 * @property {string} [error] The output of the last build, if it failed.
 * @property {boolean} isFinal Whether the site is whole, and no build will follow.
 */

const CLIENT_FILES = new Map([["live/client.js", "src/tools/site/live/client.js"], ["live/client.css", "styles/live.css"]]);
const WANTED = "live/wanted/";
const LATER_MODULE = new RegExp(`^([a-z-]+)-${LATER}(\\.js|_bg\\.wasm)$`);

export class LiveSite {
  /** @type {Status} */
  status = {
    revision: 0,
    edition: Date.now(),
    built: [],
    pending: [],
    familyOf: Object.fromEntries(siteEngines().map(({ protocol, family }) => [protocol, family])),
    isFinal: false,
  };
  /** @type {Set<string>} */
  #pages = new Set();
  #builds = new EventEmitter().setMaxListeners(0);
  #folder;

  /** @param {string} folder The server's own, so that a build never changes files while they are served. */
  constructor(folder) {
    this.#folder = folder;
  }

  /**
   * Switches to a finished build. It is synchronous, so that no request starts in between.
   * @param {string} build
   * @param {Pick<Status, "built" | "pending" | "isFinal">} progress
   * @param {boolean} [isEdit] Every page reloads after an edit. Otherwise open pages may still need files of earlier builds.
   */
  publish(build, progress, isEdit) {
    if (isEdit) rmSync(this.#folder, { recursive: true, force: true });
    mkdirSync(this.#folder, { recursive: true });
    const names = readdirSync(build, { recursive: true, encoding: "utf8" }).sort();
    for (const name of names) {
      const target = join(this.#folder, name);
      if (statSync(join(build, name)).isDirectory()) {
        mkdirSync(target, { recursive: true });
      } else {
        rmSync(target, { force: true });
        linkOrCopy(join(build, name), target);
      }
    }
    this.#pages = new Set(names.filter((name) => name.endsWith(".html")));
    const { revision, edition } = this.status;
    this.status = { ...this.status, ...progress, error: undefined, revision: revision + 1, edition: edition + (isEdit ? 1 : 0) };
    this.#builds.emit("published");
  }

  /**
   * @param {{ port?: number, base?: string }} address
   * @param {(family: string) => void} onWanted Called when a page begins to wait for a family.
   */
  listen(address, onWanted) {
    /** @param {string} path */
    const overlay = (path) => {
      if (path.startsWith(WANTED)) onWanted(path.slice(WANTED.length));
      if (path.startsWith(WANTED) || path === "live/status.json") return Buffer.from(JSON.stringify(this.status));
      const [, module, extension] = LATER_MODULE.exec(path) ?? [];
      if (module) return this.#whenBuilt(new RegExp(`^${module}-[0-9a-f]{16}${extension}$`));
      return this.#pages.has(path) && !this.status.isFinal ? this.#withClient(path) : undefined;
    };
    return serve({ ...address, folder: this.#folder, aliases: CLIENT_FILES, overlay });
  }

  /**
   * A page of the first round waits for a checker as it would for a slow download.
   * @param {RegExp} pattern
   */
  async #whenBuilt(pattern) {
    const find = () => readdirSync(this.#folder).find((name) => pattern.test(name));
    if (!find() && !this.status.isFinal) await once(this.#builds, "published");
    const name = find();
    return name ? readFileSync(join(this.#folder, name)) : undefined;
  }

  /** @param {string} path */
  #withClient(path) {
    // A page without its stamp does not register the service worker.
    const html = readFileSync(join(this.#folder, path), "utf8").replace(STAMP, "");
    const live = `${"../".repeat(path.split("/").length - 1)}live`;
    const { revision, edition } = this.status;
    const client = `<script src="${live}/client.js" data-revision="${revision}" data-edition="${edition}"></script>`;
    return Buffer.from(html.replace("</head>", `<link rel="stylesheet" href="${live}/client.css">${client}</head>`));
  }
}
