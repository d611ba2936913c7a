// @ts-check
// A markdown-it plugin, for VitePress. It replaces each `lamplight` code block with its figure's first picture and captions.

import { elementOf, removeUnpublished } from "./stills.js";

/**
 * VitePress gives a Markdown plugin no hook for the end of the build, but shares its configuration in a global.
 * @typedef {{ outDir: string, buildEnd?: (site: VitePress) => unknown }} VitePress
 */
function removeUnpublishedAfterBuild() {
  /** @type {VitePress | undefined} */
  const config = Reflect.get(globalThis, "VITEPRESS_CONFIG");
  if (!config) return;
  const { buildEnd } = config;
  config.buildEnd = async (site) => {
    await removeUnpublished(site.outDir);
    await buildEnd?.(site);
  };
}

/**
 * @typedef {(tokens: { info: string, content: string }[], index: number, ...rest: any[]) => string} Rule
 * @param {{ renderer: { rules: { fence?: any } }, utils: { escapeHtml(text: string): string } }} markdown
 * @param {import("./stills.js").Options} [options]
 */
export default function lamplight({ renderer: { rules }, utils }, options) {
  removeUnpublishedAfterBuild();
  /** @type {Rule} */
  const codeBlock = rules.fence;
  /** @type {Rule} */
  rules.fence = (tokens, index, ...rest) => {
    const { info, content: script } = tokens[index];
    const element = /^\s*lamplight(?![\w-])/i.test(info) && elementOf(script, { out: "public/lamplight", ...options });
    if (!element) return codeBlock(tokens, index, ...rest);
    const attributes = element.attributes.map(([name, value]) => ` ${name}="${utils.escapeHtml(value)}"`).join("");
    // Vue would otherwise read the captions as a template.
    return `<div v-pre><lamplight-cluster${attributes}>${element.content}</lamplight-cluster></div>\n`;
  };
}
