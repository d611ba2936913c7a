// Finds markup that the element would otherwise ignore silently. desired.ts checks the attributes' values.

/** Attributes that any element may have, beyond those that are properties of `HTMLElement`. Frameworks prefix their own. */
export const FOREIGN_ATTRIBUTE = /^(class|tabindex|is|exportparts|item.*|markdown|on.*|.*[-_:@.].*)$/;

/** `attributes` are the names that the element understands. */
export function* markupWarnings(element: HTMLElement, attributes: string[]): Generator<string> {
  let builtIn: Set<string> | undefined;
  for (const name of element.getAttributeNames()) {
    if (attributes.includes(name) || FOREIGN_ATTRIBUTE.test(name)) continue;
    builtIn ??= new Set([HTMLElement, Element].flatMap(({ prototype }) => Object.keys(prototype)).map((key) => key.toLowerCase()));
    if (!builtIn.has(name)) yield `Ignoring the unknown attribute "${name}". Use one of: ${attributes.join(", ")}.`;
  }
  if (!element.nextSibling && element.querySelector(":scope > :is(p, h1, h2, h3, h4, ul, ol, pre, section, lamplight-cluster)")) {
    yield "The figure hides everything up to the end of its parent. HTML has no self-closing tags: is </lamplight-cluster> missing?";
  }
}
