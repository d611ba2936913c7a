// The last step of scripts/example-engine.

import { rmSync, statSync } from "node:fs";
import { engineVersion } from "../../src/tools/site/engine-version.mjs";
import { copySite } from "../../src/tools/site/package/npx/copy-site.mjs";
import { packEngine } from "../../src/tools/site/package/npx/pack-engine.mjs";

const OUT = "target/example-engine";
const [wasm] = process.argv.slice(2);
const written = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;

if ([wasm, "src/tools/site/package/npx/pack-engine.mjs"].some((input) => written(input) > written(`${OUT}/engine.json`))) {
  const { files } = await packEngine({ wasm, workspace: ".", sourceFolder: "docs/examples/register/src" }, engineVersion());
  rmSync(OUT, { recursive: true, force: true });
  copySite(files, OUT);
}
