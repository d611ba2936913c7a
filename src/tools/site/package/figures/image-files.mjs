// @ts-check
// The files that `render` needs for PNG and PDF. The package stores them in `bin/`, compressed.

/** Each file's name in the package, and its place among the build tools. */
export const IMAGE_FILES = {
  "resvg.wasm.gz": "@resvg/resvg-wasm/index_bg.wasm",
  "regular.ttf.gz": "dejavu-fonts-ttf/ttf/DejaVuSansCondensed.ttf",
  "bold.ttf.gz": "dejavu-fonts-ttf/ttf/DejaVuSansCondensed-Bold.ttf",
};
