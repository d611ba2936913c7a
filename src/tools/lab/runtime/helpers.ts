// Finds a program's small helpers, such as `broadcast(body)` or `save()`. Their actions name the line that called them.

import type { AnyNode, Program } from "acorn";
import { full } from "acorn-walk";
import { apiMethod, nameOf, pathsOf } from "./awaits.ts";

const STATEMENTS_MAX = 4;
const ACTING_METHODS = ["send", "reply", "rpc", "append", "rewrite", "sync"];

/** A function that composes a message, or registers a callback, says more about an action than its caller does. */
const actsOnItsOwn = (node: AnyNode) =>
  node.type === "Property" ? nameOf(node.key) === "type" && node.value.type === "Literal" : ["on", "setTimeout", "setInterval"].includes(nameOf(node));

export function helpersOf(tree: Program): Set<AnyNode> {
  const paths = pathsOf(tree);
  // A function that is passed as a value may run without a calling line.
  const values = new Set(paths.filter(([node, parent]) => !("callee" in parent && parent.callee === node) && !("id" in parent && parent.id === node)).map(([node]) => nameOf(node)));
  const candidates = paths.flatMap(([node, parent]) => {
    if (!("params" in node) || node.generator) return [];
    const name = nameOf(node.type === "FunctionDeclaration" ? node.id : parent.type === "VariableDeclarator" ? parent.id : undefined);
    if (!name || values.has(name)) return [];
    const parts: AnyNode[] = [];
    full(node, (part) => parts.push(part as AnyNode));
    // A call in a default value runs before the calling line is kept.
    if (parts.some(({ type, start }) => type === "CallExpression" && start < node.body.start)) return [];
    const statements = parts.filter(({ type }) => /Statement$|^VariableDeclaration/.test(type) && type !== "BlockStatement");
    return statements.length > STATEMENTS_MAX || parts.some(actsOnItsOwn) ? [] : [{ node, name, parts }];
  });
  const helpers = new Set(candidates.filter(({ parts }) => parts.some((part) => ACTING_METHODS.includes(apiMethod(part)))));
  // The loop also visits what it adds: small functions that pass arguments to a helper.
  for (const { name } of helpers) {
    for (const other of candidates) {
      if (other.parts.some((part) => part.type === "CallExpression" && part.arguments.length && nameOf(part.callee) === name)) helpers.add(other);
    }
  }
  return new Set([...helpers].map(({ node }) => node));
}
