const base = "/docs/";

export default {
  title: "Lamplight in VitePress",
  base,
  head: [["script", { type: "module", src: `${base}lamplight/lamplight.js` }]],
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("lamplight-") } } },
};
