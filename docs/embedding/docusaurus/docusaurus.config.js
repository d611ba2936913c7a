const baseUrl = "/docs/";

export default {
  title: "Lamplight in Docusaurus",
  url: "https://docs.example",
  baseUrl,
  onBrokenLinks: "throw",
  scripts: [{ src: `${baseUrl}lamplight/lamplight.js`, type: "module" }],
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false, theme: {} }]],
};
