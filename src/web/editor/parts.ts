/** An element that `src/tools/site/editor-page.mjs` has written. */
export function byId<Type extends HTMLElement>(id: string, type: new () => Type): Type {
  const element = document.getElementById(id);
  if (!(element instanceof type)) throw new TypeError(`The page has no #${id}.`);
  return element;
}
