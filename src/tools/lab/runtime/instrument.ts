// Inserts the calls that record which lines run and which promises are created. Every line keeps its number.

import type { AnyNode, Function as FunctionNode, Program } from "acorn";
import { fullAncestor, simple } from "acorn-walk";
import { LOOPS, apiMethod, nameOf } from "./awaits.ts";
import { helpersOf } from "./helpers.ts";

/** Statements that do nothing themselves. */
const UNMARKED = ["BlockStatement", "EmptyStatement", "FunctionDeclaration"];
const STATEMENT_LISTS = ["Program", "BlockStatement", "SwitchCase", "StaticBlock"];
const ITERATING_METHODS = ["map", "filter", "find", "findIndex", "some", "every", "reduce", "sort"];
const KEEP_CALLER = "const $$caller=$$origin();";

const lineOf = (node: AnyNode) => node.loc?.start.line ?? 0;
const isBody = (node: AnyNode, parent: AnyNode) => "body" in parent && parent.body === node;
/** Such as `save()` or `node.sync()`, which has no argument to carry a mark. */
const isBareCall = (node: AnyNode) => node.type === "CallExpression" && !node.arguments.length && !node.optional && (node.callee.type === "Identifier" || apiMethod(node) === "sync");

/** Such as `e.term` in `log.map((e) => e.term)`. The call has marked that line, and a mark for each item would double its cost. */
function isInlineCallback(body: AnyNode, call?: AnyNode) {
  const method = call?.type === "CallExpression" && call.callee.type === "MemberExpression" && call.callee.property;
  return method && method.type === "Identifier" && ITERATING_METHODS.includes(method.name) && lineOf(call) === lineOf(body);
}

/** Such as `log` in `node.show(() => ({ terms: log.map((e) => e.term) }))`, whose cost would grow with the run. */
function isShownList([, method, call, property, , , view, show]: AnyNode[]) {
  if (!show || apiMethod(show) !== "show" || view.type !== "ArrowFunctionExpression" || property.type !== "Property") return false;
  if (call.type !== "CallExpression" || call.callee !== method || nameOf(method) !== "map") return false;
  const [callback] = call.arguments;
  return callback?.type === "ArrowFunctionExpression" && callback.params.length === 1 && callback.body.type === "MemberExpression" && !callback.body.computed;
}

/** What goes around a node in every run, innermost first. */
function* wrappers(path: AnyNode[], mark: string): Generator<[string, string]> {
  const [node, parent] = path;
  if (/Statement$|Declaration$/.test(node.type) && !UNMARKED.includes(node.type)) {
    if (STATEMENT_LISTS.includes(parent.type)) yield [`;${mark};`, ""];
    else if (parent.type === "IfStatement" || (isBody(node, parent) && parent.type !== "LabeledStatement")) yield [`{${mark};`, "}"];
  }
  if (node.type === "NewExpression" && node.arguments.length) yield ["($$watch(", "))"];
  if (node.type === "ArrowFunctionExpression" && node.async) yield asyncWrapper(node, "=>");
  if (isShownList(path)) yield ["$$tail(", ")"];
}

/** A headless run marks only the statements that end a loop or a recursion which has swallowed a halt. */
function headlessWrappers(path: AnyNode[]) {
  const mayRepeat = path.slice(1, 3).some(({ type }) => LOOPS.includes(type) || type === "CatchClause");
  return wrappers(path, mayRepeat ? `$$at(${lineOf(path[0])})` : "");
}

/** `path` is a node and its ancestors, innermost first. */
function* fullWrappers(path: AnyNode[], helpers: Set<AnyNode>): Generator<[string, string]> {
  const [node, parent, grandparent] = path;
  // A variable keeps a helper's calling line through its awaits and callbacks.
  const isInHelper = path.some((it, index) => helpers.has(path[index + 1]) && isBody(it, path[index + 1]));
  const end = isInHelper ? ",$$caller)" : ")";
  const mark = `$$at(${lineOf(node)}${isInHelper ? ",0" : ""}${end}`;
  yield* wrappers(path, mark);
  // Other lines have run by the time an `await` resumes, or a call's arguments are ready.
  if (node.type === "AwaitExpression") yield [` $$at(${lineOf(node)},`, end];
  if (isBareCall(node) && parent.type !== "ExpressionStatement") yield [`(${mark},`, ")"];
  const [argument, call] = parent.type === "SpreadElement" ? [parent, grandparent] : [node, parent];
  if (call.type === "CallExpression" && call.arguments.at(-1) === argument && node.type !== "SpreadElement") yield [`$$at(${lineOf(call)},`, end];
  const isExpressionBody = isBody(node, parent) && parent.type === "ArrowFunctionExpression" && parent.expression;
  if (isExpressionBody && !isInlineCallback(node, grandparent)) yield [`(${mark},`, ")"];
  if (isExpressionBody && helpers.has(parent)) yield [`{${KEEP_CALLER}return`, "}"];
  if (parent.type === "ThrowStatement") yield [" $$thrown((", "))"];
}

/** An async function cannot reach its own promise, so an ordinary function of the same `length` calls it. */
function asyncWrapper({ params }: FunctionNode, arrow = ""): [string, string] {
  const optional = params.findIndex(({ type }) => type === "AssignmentPattern" || type === "RestElement");
  const names = [...params.slice(0, optional < 0 ? undefined : optional).map((_, index) => `$$${index}`), ...(optional < 0 ? [] : ["...$$rest"])];
  return [`(${names})${arrow}{return $$watch((`, `)(${names}))}`];
}

/** Moves the parameters and the body into an async arrow function, which keeps `this`, `arguments` and `super`. */
function wrapAsyncFunction(node: FunctionNode, parent: AnyNode, source: string, units: string[]) {
  const find = (token: string, from: number) => from + source.slice(from, node.body.start).replace(/\/\*[^]*?\*\/|\/\/.*/g, (comment) => " ".repeat(comment.length)).indexOf(token);
  const keyword = source[node.start] === "(" ? find("async", parent.start) : node.start;
  const [open, close] = asyncWrapper(node);
  units.fill("", keyword, keyword + "async".length);
  // The field before a method may lack its semicolon.
  if (parent.type === "MethodDefinition" && keyword === parent.start) units[keyword] = ";";
  units[find("(", node.start)] = `${open}async(`;
  units[find(")", node.params.at(-1)?.end ?? node.start)] = ")=>";
  units[node.end - 1] += close;
}

/** The program as an expression: a function of the hooks in `guest/`. */
export function instrument(source: string, tree: Program, isHeadless: boolean): string {
  const helpers = isHeadless ? new Set<AnyNode>() : helpersOf(tree);
  const units = `${source.replace(/^#!/, "//")}\n`.split("");
  const opens: string[] = [];
  const closes: string[] = [];
  // The walk visits children before their parents.
  fullAncestor(tree, (node, _state, ancestors) => {
    const path = [...(ancestors as AnyNode[])].reverse();
    const [it, parent] = path;
    if (!parent) return;
    if (it.type === "BlockStatement" && helpers.has(parent)) units[it.start] += KEEP_CALLER;
    if ((it.type === "FunctionDeclaration" || it.type === "FunctionExpression") && it.async && !it.generator) wrapAsyncFunction(it, parent, source, units);
    for (const [open, close] of isHeadless ? headlessWrappers(path) : fullWrappers(path, helpers)) {
      opens[node.start] = open + (opens[node.start] ?? "");
      closes[node.end] = (closes[node.end] ?? "") + close;
    }
  });
  const parts = units.map((unit, at) => (closes[at] ?? "") + (opens[at] ?? "") + unit);
  return `(function($$at,$$thrown,$$watch,$$origin,$$tail){"use strict";${parts.join("")}})`;
}

/** The names of the functions that a line calls. */
export function calleesAt(line: number, tree: Program): string[] {
  const names = new Set<string>();
  simple(tree, {
    CallExpression({ callee }) {
      const name = callee.type === "MemberExpression" && !callee.computed ? callee.property : callee;
      if (lineOf(name) === line) names.add(name.type === "Identifier" ? name.name : "(…)");
    },
  });
  return [...names];
}
