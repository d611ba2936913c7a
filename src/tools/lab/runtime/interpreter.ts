// Runs programs in QuickJS, one runtime for each. A program gets no host functions: only JSON text goes in and out.

import variant from "@jitl/quickjs-wasmfile-release-sync";
import type { Program } from "acorn";
import { type QuickJSContext, type QuickJSHandle, type QuickJSWASMModule, Scope, newQuickJSWASMModuleFromVariant, newVariant } from "quickjs-emscripten-core";
import { loopWarnings } from "./awaits.ts";
import { calleesAt, instrument } from "./instrument.ts";
import { parseProgram } from "./parse.ts";
import type { ProgramError } from "./types.ts";
import { addWarning } from "./warnings.ts";

/** `guest/main.ts` as an expression. `src/tools/site/labs/engine.mjs` defines it. */
declare const GUEST_SOURCE: string;
/** For `guest/lazy.ts`. As a literal in the guest, it would slow every start. */
declare const LAZY_SOURCES: string;

/** QuickJS polls once in 10,000 calls and jumps. Unlike a time limit, this stops a program at the same point everywhere. */
const POLLS_MAX = 500;
/** A built-in function counts as one call however long it takes, so a loop around a slow one could poll for hours. */
const STEP_MS_MAX = 10_000;
/** For a program that has exceeded that time, because a grader repeats a failure many times. */
const REPEATED_STEP_MS_MAX = 500;
const JOBS_PER_POLL = 200;
const STACK_BYTES = 128 * 1024;
/** 128 MB for all nodes together. QuickJS's own memory limit is not reliable in WebAssembly. */
const MEMORY_PAGES = 2_048;

const failure = (kind: ProgramError["kind"], line = 0, text = "") => JSON.stringify({ error: { kind, line, text }, lines: line ? [line] : [] });
const isFailure = (output: string) => output.startsWith('{"error"');

/** A program's instrumented code, and the syntax tree of its source. */
interface Compiled {
  source: string;
  code: string;
  headlessCode: string;
  tree: Program;
  stepMsMax: number;
}

/** QuickJS does not say what is not a function. */
function withCallee(output: string, tree: Program) {
  if (!isFailure(output) || !output.includes("TypeError: not a function")) return output;
  const { error, lines } = JSON.parse(output);
  const names = calleesAt(error.line, tree).join(" or ");
  return names ? JSON.stringify({ error: { ...error, text: `${error.text}, in the call of ${names}` }, lines }) : output;
}

/** The engine ignores an output's `warning`, so that it is no part of the run. */
function collectWarnings(output: string, { source, tree }: Compiled) {
  if (!isFailure(output) && !output.startsWith('{"warning"')) return;
  const { warning, error, lines } = JSON.parse(output);
  if (warning) addWarning(source, warning);
  if (["loop", "output"].includes(error?.kind)) for (const found of loopWarnings(tree, lines)) addWarning(source, found);
}

class Instance {
  readonly compiled: Compiled;
  isHeadless = false;
  #scope = new Scope();
  #context: QuickJSContext;
  #guest: Record<"begin" | "finish" | "line", QuickJSHandle>;
  #lazySources: QuickJSHandle;
  /** The compiled program, or the output that reports its syntax error. */
  #program?: QuickJSHandle | string;
  #polls = 0;
  #firstPollMs = 0;

  constructor(module: QuickJSWASMModule, program: Compiled) {
    this.compiled = program;
    const keep = this.#scope.manage;
    const runtime = keep(module.newRuntime({ maxStackSizeBytes: STACK_BYTES, interruptHandler: () => this.#poll() }));
    const context = (this.#context = keep(runtime.newContext()));
    const guest = keep(context.evalCode(GUEST_SOURCE, "guest.js", { type: "global" }).unwrap());
    const [begin, finish, line] = ["begin", "finish", "line"].map((name) => keep(context.getProp(guest, name)));
    this.#guest = { begin, finish, line };
    this.#lazySources = keep(context.newString(LAZY_SOURCES));
  }

  /** Whether the step must stop. */
  #poll() {
    this.#polls += 1;
    if (this.#polls === 1) this.#firstPollMs = performance.now();
    // An ordinary step may poll twice, for its jobs and its calls. A pause of the host must not halt it.
    if (this.#polls > 2 && performance.now() - this.#firstPollMs > this.compiled.stepMsMax) {
      this.compiled.stepMsMax = REPEATED_STEP_MS_MAX;
      this.#polls = Infinity;
    }
    return this.#polls > POLLS_MAX;
  }

  #compile(firstInput: string) {
    this.isHeadless = "headless" in JSON.parse(firstInput).start;
    const code = this.isHeadless ? this.compiled.headlessCode : this.compiled.code;
    const compiled = this.#scope.manage(this.#context.evalCode(code, "program.js", { type: "global" }));
    const error = compiled.error && this.#context.dump(compiled.error);
    return compiled.error ? failure("syntax", error.lineNumber, error.message) : compiled.value;
  }

  /** Undefined if the function throws. */
  #invoke(target: QuickJSHandle, ...args: QuickJSHandle[]) {
    const result = this.#context.callFunction(target, this.#context.undefined, args);
    const text = result.error ? undefined : this.#context.getString(result.value);
    result.dispose();
    return text;
  }

  call(input: string): string {
    const program = (this.#program ??= this.#compile(input));
    const { runtime } = this.#context;
    if (typeof program === "string") return program;
    this.#polls = 0;
    const hasBegun = this.#context.newString(input).consume((text) => this.#invoke(this.#guest.begin, text, program, this.#lazySources));
    while (runtime.hasPendingJob() && !this.#poll()) runtime.executePendingJobs(JOBS_PER_POLL).dispose();
    const output = hasBegun && this.#polls <= POLLS_MAX && this.#invoke(this.#guest.finish);
    if (output && this.#polls <= POLLS_MAX) return withCallee(output, this.compiled.tree);
    // The guest reports every other error itself.
    const kind = this.#polls > POLLS_MAX ? "loop" : "memory";
    this.#polls = 0;
    return failure(kind, Number(this.#invoke(this.#guest.line)) || 0);
  }

  dispose() {
    this.#scope.dispose();
  }
}

/** The engine calls this synchronously, so its methods must not throw. See `guest/mod.rs`. */
export class Interpreter {
  /** Resolves when every discarded module has been replaced. */
  ready = Promise.resolve();
  /** How many inputs programs have been given. */
  calls = 0;
  #compiled: WebAssembly.Module;
  /** The module in use, and a spare: creating one is asynchronous. */
  #modules: QuickJSWASMModule[] = [];
  /** For each slot, its instance or the output that says why it has none. */
  #slots = new Map<number, Instance | string>();
  #last?: Compiled;

  private constructor(compiled: WebAssembly.Module) {
    this.#compiled = compiled;
  }

  static async create(wasm: BufferSource) {
    const interpreter = new Interpreter(await WebAssembly.compile(wasm));
    await Promise.all([interpreter.#addModule(), interpreter.#addModule()]);
    return interpreter;
  }

  async #addModule() {
    const wasmMemory = new WebAssembly.Memory({ initial: MEMORY_PAGES, maximum: MEMORY_PAGES });
    // An abort is reported as the program's error, so it is kept out of the console.
    const emscriptenModule = { wasmMemory, printErr() {} };
    this.#modules.push(await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmModule: this.#compiled, emscriptenModule })));
  }

  /** An exception that passes through QuickJS, such as an overflow of the host's stack, leaves its heap inconsistent. */
  #guarded<Result>(work: () => Result): Result | string {
    try {
      return work();
    } catch (error) {
      this.#slots.clear();
      this.#modules.shift();
      this.ready = this.ready.then(() => this.#addModule()).catch(() => {});
      return failure(/stack|recursion/i.test(String(error)) ? "stack" : "memory");
    }
  }

  #unload(slot: number) {
    const instance = this.#slots.get(slot);
    this.#slots.delete(slot);
    if (instance instanceof Instance) this.#guarded(() => instance.dispose());
  }

  #instantiate(source: string) {
    if (this.#last?.source !== source) {
      const parsed = parseProgram(source);
      for (const warning of parsed.warnings) addWarning(source, warning);
      if (!("tree" in parsed)) return failure("syntax", parsed.line, parsed.text);
      const { tree } = parsed;
      this.#last = { source, tree, code: instrument(source, tree, false), headlessCode: instrument(source, tree, true), stepMsMax: STEP_MS_MAX };
    }
    return new Instance(this.#modules[0], this.#last);
  }

  load(slot: number, source: string) {
    this.#unload(slot);
    if (this.#modules.length) this.#slots.set(slot, this.#guarded(() => this.#instantiate(source)));
  }

  call(slot: number, input: string): string | undefined {
    const instance = this.#slots.get(slot);
    if (!(instance instanceof Instance)) return instance;
    this.calls += 1;
    const output = this.#guarded(() => instance.call(input));
    if (!instance.isHeadless) this.#guarded(() => collectWarnings(output, instance.compiled));
    // The instances share their memory, and any of them may have filled it.
    if (isFailure(output)) for (const used of [...this.#slots.keys()]) this.#unload(used);
    return output;
  }
}
