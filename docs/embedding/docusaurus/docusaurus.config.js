import lamplight, { lamplightSite } from "lamplight-figures/remark";

const baseUrl = "/docs/";

export default {
  title: "Lamplight in Docusaurus",
  url: "https://docs.example",
  baseUrl,
  onBrokenLinks: "throw",
  scripts: [{ src: `${baseUrl}lamplight/lamplight.js`, type: "module" }],
  stylesheets: [`${baseUrl}lamplight/lamplight.css`],
  plugins: [lamplightSite],
  presets: [["classic", { docs: { routeBasePath: "/", remarkPlugins: [lamplight] }, blog: false, theme: {} }]],
};
