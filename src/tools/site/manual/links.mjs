// @ts-check
// Turns the links that work on a Git host into links of the site, and records what they need.

import { existsSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { unescape } from "node:querystring";
import { tag } from "../html.mjs";
import { hrefBetween, rootOf } from "./layout.mjs";
import { chineseOf, englishOf, filePath, pagePath } from "./sources.mjs";

/** @import { Lang } from "../course/map.mjs" */
/** @import { Link, Parsed, Target } from "./markdown.mjs" */

const EXTERNAL = /^([a-z][\w+.-]*:|\/\/)/i;
const FIGURE = /^docs\/screenshots\/(.+?)(?:\.zh)?\.svg$/;

export class Links {
  /** The files to copy. @type {Set<string>} */
  files = new Set();
  /** The folders that need a listing. @type {Set<string>} */
  folders = new Set();
  /** Each as `file:line: message`. @type {Set<string>} */
  problems = new Set();
  #root;
  #pages;
  #protocols;

  /**
   * @param {string} root The repository.
   * @param {Map<string, Parsed>} pages By source.
   * @param {string[]} protocols Those that the site has.
   */
  constructor(root, pages, protocols) {
    this.#root = root;
    this.#pages = pages;
    this.#protocols = protocols;
  }

  /**
   * @param {Link} link
   * @param {string} source The file that has the link.
   * @param {Lang} lang The reader's language, which may not be the file's.
   * @returns {Target}
   */
  resolve({ href, line, isImage }, source, lang) {
    // The content security policy blocks images of other sites.
    if (EXTERNAL.test(href)) return isImage ? {} : { href };
    const [, path, anchor] = (/^([^#?]*)[^#]*#?(.*)/.exec(href) ?? []).map((part) => unescape(part));
    const named = path ? posix.join(path.startsWith("/") ? "." : posix.dirname(source), path).replace(/\/$/, "") : source;
    const from = pagePath(source, lang);
    /** @param {string} problem */
    const fail = (problem) => {
      this.problems.add(`${source}:${line}: Dead link "${unescape(href)}": ${problem}`);
      return {};
    };

    const page = this.#pages.get(named) ?? this.#pages.get(posix.join(named, "README.md"));
    if (page) {
      const section = page.sections.findIndex(({ id }) => id === anchor);
      if (anchor && section < 0) return fail(`${page.source} has no heading with that anchor.`);
      return { href: this.#toPage(from, page, section, lang), title: page.sections[0].title };
    }
    if (named.startsWith("..") || !existsSync(join(this.#root, named))) return fail(`${named} does not exist.`);
    if (!isImage && !named.startsWith("docs/")) return {};
    if (statSync(join(this.#root, named)).isDirectory()) {
      this.folders.add(named);
      return { href: hrefBetween(from, pagePath(`${named}/README.md`, lang)) };
    }
    return { href: this.copy(from, named), figure: isImage ? this.#figure(from, named, lang) : undefined };
  }

  /**
   * Has a file copied, and returns the link to it.
   * @type {(from: string, file: string) => string}
   */
  copy(from, file) {
    this.files.add(file);
    return hrefBetween(from, filePath(file));
  }

  /**
   * Keeps a Chinese reader on Chinese pages. A translation's sections correspond by position, if it has the same outline.
   * @type {(from: string, page: Parsed, section: number, lang: Lang) => string}
   */
  #toPage(from, page, section, lang) {
    /** @param {Parsed} parsed */
    const outline = ({ sections }) => sections.map(({ level }) => level).join();
    const translated = (lang === "zh" && this.#pages.get(chineseOf(page.source))) || page;
    const isMatched = section < 0 || outline(translated) === outline(page);
    const { source, sections } = isMatched ? translated : page;
    const to = pagePath(source, source !== englishOf(source) ? "zh" : isMatched ? lang : "en");
    if (section < 0) return hrefBetween(from, to);
    return `${to === from ? "" : hrefBetween(from, to)}#${sections[section].id}`;
  }

  /**
   * An image stays an image unless it was rendered from a script whose engine the site has.
   * @type {(from: string, image: string, lang: Lang) => Target["figure"]}
   */
  #figure(from, image, lang) {
    const script = image.replace(FIGURE, "docs/scripts/$1.lamp");
    if (script === image || !existsSync(join(this.#root, script))) return undefined;
    const [, protocol] = /^(?:protocol|scenario) +([\w-]+)/m.exec(readFileSync(join(this.#root, script), "utf8")) ?? [];
    if (!this.#protocols.includes(protocol)) return undefined;
    // `data-scenario` tells the service worker which engine to store with the page.
    return { src: this.copy(from, script), poster: this.copy(from, image), site: rootOf(from), lang: tag(lang), "data-scenario": protocol };
  }
}
