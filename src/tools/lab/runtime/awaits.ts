// Finds a forgotten `await` or `async` in a syntax tree.

import type { AnyNode, Program } from "acorn";
import { fullAncestor } from "acorn-walk";
import type { Warning } from "./warnings.ts";

/** A node and its ancestors, innermost first. */
type Path = AnyNode[];

export const LOOPS = ["WhileStatement", "DoWhileStatement", "ForStatement"];
const WAITING_METHODS = ["rpc", "sleep", "sync"];

const lineOf = (node: AnyNode) => node.loc?.start.line ?? 0;
export const nameOf = (node?: AnyNode | null): string => (node?.type === "Identifier" ? node.name : node?.type === "MemberExpression" && !node.computed ? nameOf(node.property) : "");
export const apiMethod = (node: AnyNode) => (node.type === "CallExpression" && node.callee.type === "MemberExpression" && nameOf(node.callee.object) === "node" ? nameOf(node.callee) : "");
const functionOf = (path: Path) => path.find((node) => "params" in node);
const targetOf = (node: AnyNode) => (node.type === "VariableDeclarator" ? node.id : node.type === "AssignmentExpression" ? node.left : "key" in node ? node.key : undefined);

export function pathsOf(tree: Program) {
  const paths: Path[] = [];
  fullAncestor(tree, (node, _state, ancestors) => {
    if (["Identifier", "CallExpression", "AwaitExpression"].includes(node.type) || "params" in node) paths.push((ancestors as Path).filter(({ type }) => type !== "ParenthesizedExpression").reverse());
  });
  return paths;
}

const isAwaited = ([, parent]: Path) => parent.type === "AwaitExpression" || ["then", "catch", "finally"].includes(nameOf(parent));

function isUsedAsReply([node, ...ancestors]: Path): boolean {
  const [parent] = ancestors;
  if (parent.type === "MemberExpression") return parent.object === node;
  if (["UnaryExpression", "BinaryExpression", "LogicalExpression"].includes(parent.type)) return isUsedAsReply(ancestors);
  return targetOf(parent)?.type === "ObjectPattern" || ("test" in parent && parent.test === node && ancestors.some(({ type }) => LOOPS.includes(type)));
}

/** The mistakes that show without running the program. */
export function awaitWarnings(tree: Program): Warning[] {
  const paths = pathsOf(tree);
  return paths.flatMap((path): Warning[] => {
    const [node, parent] = path;
    const line = lineOf(node);
    // Outside an async function, `await (x)` parses as a call.
    if (nameOf(node) === "await") return [{ kind: "async", line }];
    if (apiMethod(node) === "sleep" && parent.type === "ExpressionStatement") return [{ kind: "sleep", line }];
    if (apiMethod(node) !== "rpc") return [];
    const target = targetOf(parent);
    const uses = target?.type === "Identifier" ? paths.filter((use) => nameOf(use[0]) === target.name && functionOf(use) === functionOf(path)) : [path];
    return uses.some(isUsedAsReply) && !uses.some(isAwaited) ? [{ kind: "rpc", line }] : [];
  });
}

/** The asynchronous calls on these lines whose loop never awaits. That is a mistake only if the step hit a limit. */
export function loopWarnings(tree: Program, lines: number[]): Warning[] {
  const paths = pathsOf(tree);
  const asyncNames = new Set(paths.map(([node, parent]) => ("async" in node && node.async && nameOf(node.id ?? targetOf(parent))) || undefined));
  const loopsOf = (path: Path) => path.filter((node, index) => LOOPS.includes(node.type) && !functionOf(path.slice(0, index)));
  const waiting = new Set(paths.filter(([node]) => node.type === "AwaitExpression" && lines.includes(lineOf(node))).flatMap(loopsOf));
  const isAsynchronous = (node: AnyNode) => WAITING_METHODS.includes(apiMethod(node)) || (node.type === "CallExpression" && asyncNames.has(nameOf(node.callee)));
  return paths
    .filter((path) => isAsynchronous(path[0]) && lines.includes(lineOf(path[0])) && path.some(({ type }) => LOOPS.includes(type)) && !path.some((node) => waiting.has(node)))
    .map(([node]) => ({ kind: "loop", line: lineOf(node) }));
}
