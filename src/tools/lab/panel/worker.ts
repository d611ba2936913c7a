// Runs checks in a second instance of the lab engine, so that the stage stays responsive.

import type { Call } from "../runtime/types.ts";

type Engine = typeof import("../runtime/engine.ts");

addEventListener("message", async ({ data: { script, call, lang }, ports }: MessageEvent<{ script: string; call: Call; lang: string }>) => {
  try {
    const engine: Engine = await import(script);
    await engine.default({ module_or_path: script.replace(/\.js$/, "_bg.wasm") });
    await engine.ready();
    ports[0].postMessage({ value: engine.grade(call, lang) });
  } catch (error) {
    ports[0].postMessage({ error: error instanceof Error ? error.message : String(error) });
  }
});
