// The script of the lab engine. It has the exports of other engines' scripts, and also starts the interpreter.

import init, { Engine, grade as gradeText, install } from "lamplight:lab-bindings";
import { Interpreter } from "./interpreter.ts";
import type { Call } from "./types.ts";
import { warningsOf } from "./warnings.ts";

export { Engine };

const PREVIEW_STEPS = 300;

// An editable figure has no grader, so it asks its run.
Object.assign(Engine.prototype, {
  warnings(this: Engine, lang: string) {
    const options = grade<{ program: string[] } | null>({ options: { link: this.link() } }, lang);
    return JSON.stringify(warningsOf(options?.program.join("\n") ?? "", lang));
  },
});

type Wasm = string | URL | Response | BufferSource | WebAssembly.Module;

let started: Promise<Interpreter> | undefined;

async function compile(wasm: Wasm): Promise<WebAssembly.Module> {
  if (typeof wasm === "string" || wasm instanceof URL) return compile(await fetch(wasm));
  if (wasm instanceof Response) return compile(await wasm.arrayBuffer());
  return wasm instanceof WebAssembly.Module ? wasm : WebAssembly.compile(wasm);
}

async function start(wasm: Wasm | Promise<Wasm>) {
  // A slow program would freeze the page.
  if (typeof document === "object") throw new Error("Lab programs run only in a worker. Serve Lamplight from the page's own origin, and allow workers.");
  const module = await compile(await wasm);
  const [interpreter] = await Promise.all([Interpreter.create(WebAssembly.Module.customSections(module, "quickjs")[0]), init({ module_or_path: module })]);
  install(interpreter);
  return interpreter;
}

export default function initialize({ module_or_path: wasm }: { module_or_path: Wasm | Promise<Wasm> }) {
  return (started ??= start(wasm).catch((error) => {
    started = undefined;
    throw error;
  }));
}

/** Resolves when the interpreter has recovered from the programs that it has run. */
export const ready = async () => (await started)?.ready;

function preview(link: string) {
  const run = new Engine();
  try {
    run.open(link);
    run.seek(PREVIEW_STEPS);
  } finally {
    run.free();
  }
}

export function grade<Result>(call: Call, lang: string): Result {
  if (!("warnings" in call)) return JSON.parse(gradeText(JSON.stringify(call), lang));
  if (call.warnings.link) preview(call.warnings.link);
  return warningsOf(call.warnings.program, lang) as Result;
}
