// The engines that the site has. The page lists each as a `<link>`.

import { Module } from "../analysis/module.ts";
import ALIASES from "../embed/protocol-aliases.json";
import { scriptProtocol } from "../embed/script-source.ts";

export const siteUrl = (path: string) => new URL(path, document.baseURI).href;

export const protocols = () => [...document.querySelectorAll("link[rel=engine]")].map(({ id }) => id.replace("engine-", ""));

/** The manifest of an engine that `lamplight serve --engine` has added. The element knows only the built-in ones. */
export const ownEngine = (protocol: string) => document.getElementById(`engine-${protocol}`)?.dataset.protocol && siteUrl(`engine-${protocol}.json`);

/** Undefined if the script names no protocol of this site. */
export function knownProtocol(script: string): string | undefined {
  const name = scriptProtocol(script)?.toLowerCase() ?? "";
  return protocols().find((protocol) => protocol === name || protocol === (ALIASES as Record<string, string>)[name]);
}

/** One engine at a time, in a worker of its own. */
export class Engines {
  #current: { protocol: string; module: Module } | undefined;

  /** Any engine can explain what is wrong with a script's first line. */
  of(script: string): Module {
    const protocol = knownProtocol(script) ?? this.#current?.protocol ?? protocols()[0];
    if (protocol !== this.#current?.protocol) {
      this.stop();
      this.#current = { protocol, module: Module.engine(protocol) };
    }
    return this.#current.module;
  }

  stop() {
    this.#current?.module.stop();
  }
}
