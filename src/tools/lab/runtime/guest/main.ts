// Runs inside QuickJS before a program, and implements `node`. The interpreter calls the exports.

import type { Body, LabNode, Message } from "../../api.d.ts";
import { clearTimer, fireTimer, installGlobals, setTimer } from "./globals.ts";
import { stringify, watchJson } from "./json.ts";
import { installLazyGlobals } from "./lazy.ts";
import { thrown, trackRejections, unhandled, watch } from "./rejections.ts";
import { act, at, fail, halt, step } from "./step.ts";
import { tailOf, viewText } from "./view.ts";

const RPC_TIMEOUT_MS = 100;

/** A headless run reads only the shown fields that `headless` lists. */
type Start = { id: string; ids: string[]; seed: number; records: string[]; headless?: string[]; compacts?: boolean };
type Input = { now: number } & ({ start: Start } | { src: string; body: Body } | { timer: number } | { synced: number });
type Program = (...hooks: [typeof at, typeof thrown, typeof watch, () => number, typeof tailOf]) => void;

const handlers = new Map<string, (message: Message) => unknown>();
const calls = new Map<number, (body: Body | null) => void>();
const syncs = new Map<number, () => void>();
let self: Start;
let lastCall = 0;
let lastSync = 0;
let view: (() => object) | undefined;
let lastView = "";
/** JSON that has not been sent yet. */
let figureText: string | undefined;

function send(usage: string, dest: string, body: Body) {
  if (typeof body?.type !== "string") halt("usage", usage);
  const node = self.ids.indexOf(dest);
  if (node >= 0) return act("send", `"node":${node},"kind":${stringify(body.type)},"body":${stringify(JSON.stringify(body))}`);
  const { in_reply_to: request, ...fields } = body;
  if (!/^c[1-9]\d?$/.test(dest) || !Number.isSafeInteger(request)) halt("usage", usage);
  act("reply", `"client":${Number(dest.slice(1)) - 1},"request":${request},"body":${stringify(JSON.stringify(fields))}`);
}

function createNode({ id, ids, records }: Start): LabNode {
  return {
    id,
    ids: [...ids],
    peers: ids.filter((other) => other !== id),
    records: records.map((record) => JSON.parse(record)),
    on(type, handler) {
      if (typeof type !== "string" || typeof handler !== "function") halt("usage", 'node.on("type", function)');
      handlers.set(type, handler);
    },
    send: (dest, body) => send('node.send("n2", { type: "…" })', dest, body),
    reply: (request, body) => send('node.reply(message, { type: "…" })', request?.src, { ...body, in_reply_to: request?.body?.msg_id }),
    rpc(dest, body, timeoutMs = RPC_TIMEOUT_MS) {
      const id = ++lastCall;
      send('node.rpc("n2", { type: "…" })', dest, { ...body, msg_id: id, in_reply_to: undefined });
      return new Promise((resolve) => {
        const timer = setTimer(() => {
          if (step.timer) step.timer.rpc = { dest, kind: String(body.type) };
          calls.get(id)?.(null);
        }, timeoutMs);
        calls.set(id, (response) => {
          calls.delete(id);
          clearTimer(timer);
          resolve(response);
        });
      });
    },
    sleep: (ms) => new Promise((resolve) => setTimer(resolve, ms)),
    append: (record) => act("append", `"record":${stringify(JSON.stringify(record) ?? halt("usage", "node.append(record)"))}`),
    rewrite(records) {
      const refuse = () => halt("usage", "node.rewrite([record, …])");
      if (!Array.isArray(records)) refuse();
      act("rewrite", `"records":${stringify(Array.from(records, (record) => JSON.stringify(record) ?? refuse()))}`);
    },
    sync() {
      act("sync", `"id":${++lastSync}`);
      return new Promise((resolve) => syncs.set(lastSync, resolve));
    },
    show(callback, figure) {
      figureText = JSON.stringify(figure);
      view = typeof callback === "function" ? callback : halt("usage", "node.show(() => ({ … }))");
    },
  };
}

function receive(src: string, body: Body) {
  const call = calls.get(body.in_reply_to);
  if (call) return call(body);
  const handler = handlers.get(body.type);
  if (handler) return handler({ src, dest: self.id, body });
  // A late or duplicated response is normal. So is a response to `send`, for which nothing waits.
  if (body.in_reply_to === undefined && !body.type.endsWith("_ok")) halt("no_handler", body.type);
}

function dispatch(input: Input, program: Program, lazySources: string) {
  if ("src" in input) return receive(input.src, input.body);
  if ("timer" in input) return fireTimer(input.timer);
  if ("synced" in input) {
    syncs.get(input.synced)?.();
    return syncs.delete(input.synced);
  }
  self = input.start;
  // A response to a call from before a crash must not match a new call.
  lastCall = self.seed * 100_000;
  installGlobals(self.seed);
  installLazyGlobals(lazySources);
  trackRejections();
  if (!self.headless) watchJson();
  Object.assign(globalThis, { node: createNode(self) });
  program(at, thrown, watch, () => step.origin, tailOf);
}

/** Begins a step. The interpreter then runs the pending promise jobs, and calls `finish`. */
export function begin(text: string, program: Program, lazySources: string) {
  const input: Input = JSON.parse(text);
  step.now = input.now;
  step.line = step.origin = 0;
  step.lines = [];
  step.actions = [];
  step.timer = step.warning = undefined;
  step.promises = 0;
  try {
    dispatch(input, program, lazySources);
  } catch (error) {
    fail(error);
  }
}

export function finish() {
  // The view's own lines run in every step, so they are not marked.
  const lines = step.lines;
  step.lines = [];
  if (unhandled.size) for (const { error, line } of unhandled.values()) fail(error, line);
  let text = lastView;
  try {
    if (view && !step.error && self.headless?.length !== 0) text = viewText(view() ?? halt("usage", "node.show(() => ({ … }))"), self.headless, self.compacts);
  } catch (error) {
    fail(error);
  }
  if (step.error) return JSON.stringify({ error: step.error, lines, warning: step.warning });
  const changed = text === lastView ? "" : `,"view":${text}`;
  const timer = step.timer ? `,"timer":${stringify(step.timer)}` : "";
  const figure = figureText ? `,"figure":${figureText}` : "";
  const warning = step.warning ? `"warning":${stringify(step.warning)},` : "";
  figureText = undefined;
  lastView = text;
  return `{${warning}"actions":[${step.actions.join()}],"lines":[${lines.join()}]${timer}${changed}${figure}}`;
}

export const line = () => step.error?.line ?? step.line;
