// `npx lamplight figures` and `npx lamplight render`. The package has them as `bin/figures.mjs`.

export { prepareFigures } from "./prepare.ts";
export { render } from "./render.ts";
export { removeUnpublished } from "./unpublished.ts";
