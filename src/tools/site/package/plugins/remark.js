// @ts-check
// A remark plugin for MDX, as in Docusaurus. It replaces each `lamplight` code block with its figure's first picture and captions.

import { elementOf, removeUnpublished } from "./stills.js";

/** @typedef {{ type: string, lang?: string | null, value?: string, children?: Node[] }} Node */

/**
 * The value of `dangerouslySetInnerHTML`, as MDX wants it.
 * @param {string} html
 */
function innerHtml(html) {
  const property = { type: "Property", kind: "init", key: { type: "Identifier", name: "__html" }, value: { type: "Literal", value: html } };
  const body = [{ type: "ExpressionStatement", expression: { type: "ObjectExpression", properties: [property] } }];
  return { type: "mdxJsxAttributeValueExpression", value: "", data: { estree: { type: "Program", body } } };
}

/** @param {import("./stills.js").Options} [options] */
export default function lamplight(options) {
  /** @type {(node: Node) => Node} */
  const replaced = (node) => {
    node.children &&= node.children.map(replaced);
    const element = node.type === "code" && node.lang === "lamplight" && elementOf(node.value ?? "", { out: "static/lamplight", ...options });
    if (!element) return node;
    const attributes = [...element.attributes, ["dangerouslySetInnerHTML", innerHtml(element.content)]];
    const jsx = { type: "mdxJsxFlowElement", name: "lamplight-cluster", attributes: attributes.map(([name, value]) => ({ type: "mdxJsxAttribute", name, value })), children: [] };
    return jsx;
  };
  return replaced;
}

/** A Docusaurus plugin, which removes the figures of the pages that were not built. A remark plugin has no hook for that. */
export const lamplightSite = () => ({
  name: "lamplight",
  postBuild: (/** @type {{ outDir: string }} */ { outDir }) => removeUnpublished(outDir),
});
