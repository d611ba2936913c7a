// The package's declarations, as the compiler of a project that has installed it sees them.
// ALL_TYPES=1, which `make docs-sites` sets, adds the slower cases.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { PACKAGE, compile, createProject, ts } from "./project.mjs";

const skip = !process.env.ALL_TYPES && "runs in make docs-sites";
const read = (path) => readFileSync(path, "utf8");
const load = (file) => import(pathToFileURL(join(PACKAGE, file)));

/** Asserts that exactly the lines between `// WRONG` and `// RIGHT` have errors. */
function assertMarked(context, files, packages, options) {
  const { errors } = compile(createProject(context, files, packages), files.map((file) => basename(file)), options);
  const wrong = files.flatMap((file) => /\/\/ WRONG.*\n([^]*?)\n *\/\/ RIGHT/.exec(read(file))?.[1].split("\n") ?? []);
  assert.deepEqual(errors.filter(({ line }) => !wrong.includes(line)), []);
  assert.deepEqual(wrong.filter((line) => !errors.some((error) => error.line === line)), []);
  return errors;
}

test("wrong literals are refused, and wide types are not", (context) => {
  const errors = assertMarked(context, ["tests/field/widget/types.ts", "tests/compat/types/strict.ts", "tests/compat/types/released.ts"]);
  for (const typo of ["crsh", "ndoes", "raft/clam", "nonsense"]) assert.ok(errors.find(({ line }) => line.includes(typo)).message.includes(typo), typo);
});

for (const [name, packages, jsxImportSource, props] of [
  ["React 18", { "@types/react": "react-types-18" }, "react", "attributes.tsx"],
  ["React 19", { "@types/react": "react-types-19" }, "react", "props.tsx"],
  ["Preact 10", { preact: "preact-10" }, "preact", "props.tsx"],
  ["Preact 11", { preact: "preact-11" }, "preact", "props.tsx"],
]) {
  test(`the element is typed in the TSX of ${name}`, { skip: name !== "React 19" && skip }, (context) => {
    assertMarked(context, ["tests/field/widget/jsx.tsx", `tests/compat/types/${props}`], packages, { jsx: "react-jsx", jsxImportSource });
  });
}

test("both entries declare the values that they export, and the members of Cluster and the element", async (context) => {
  const folder = createProject(context, []);
  writeFileSync(join(folder, "main.ts"), 'import "lamplight"; import "lamplight/element";');
  // A project may have React without its types.
  mkdirSync(join(folder, "node_modules/react"));
  writeFileSync(join(folder, "node_modules/react/index.js"), "");
  const { program, errors } = compile(folder, ["main.ts"]);
  assert.deepEqual(errors, []);
  const checker = program.getTypeChecker();
  const [main, element] = [await load("package.js"), await load("lamplight.js")];
  const declared = program.getSourceFile(join(folder, "main.ts")).statements.map(({ moduleSpecifier }) =>
    checker.getPropertiesOfType(checker.getTypeOfSymbol(checker.getSymbolAtLocation(moduleSpecifier))),
  );
  assert.deepEqual(declared.map((symbols) => symbols.map(({ name }) => name).sort()), [Object.keys(main), Object.keys(element)]);

  const isOwn = ({ declarations }) => declarations.some((one) => one.getSourceFile().fileName.startsWith(folder) && !ts.isConstructorDeclaration(one));
  const membersOf = (owner) => checker.getDeclaredTypeOfSymbol(declared[0].find(({ name }) => name === owner)).getProperties().filter(isOwn);
  for (const owner of ["Cluster", "LamplightCluster"]) {
    const names = membersOf(owner).map(({ name }) => name).filter((name) => !name.endsWith("EventListener"));
    const real = Object.getOwnPropertyNames(main[owner].prototype).filter((name) => !/^(constructor|draw|.*Callback)$/.test(name));
    assert.deepEqual(names.sort(), real.sort(), owner);
  }

  const cluster = await element.Cluster.open({ scenario: "paxos/calm" });
  assert.deepEqual([cluster instanceof main.Cluster, cluster instanceof element.Cluster, {} instanceof element.Cluster], [true, true, false]);
  cluster.close();
  assert.deepEqual(element.protocols(), main.protocols());
  assert.equal(element.EngineFault, main.EngineFault);
  assert.equal(element.LamplightCluster, main.LamplightCluster);
});

/** Replaces the values that no declaration tells apart, so that few different facts remain. */
const sampleOf = (value) => (Array.isArray(value) ? value.slice(0, 1).map(sampleOf) : typeof value === "number" ? 0 : value);

test("the facts of every scenario have the declared types", async (context) => {
  const { Cluster } = await load("package.js");
  const lines = new Set(['import type { Facts } from "lamplight";']);
  // Without the index signature, an undeclared fact is an error.
  lines.add("type Known<T> = { [Key in keyof T as string extends Key ? never : Key]?: T[Key] };");
  for (const { scenarios } of JSON.parse(read("static/catalogue.json")).protocols) {
    for (const { id } of scenarios) {
      const cluster = await Cluster.open({ scenario: id });
      for (const steps of [0, 150]) {
        await cluster.step(steps);
        for (const [party, facts] of Object.entries(await cluster.facts())) {
          const type = `Known<Facts["${party.replace(/\d+/, "1")}"]>`;
          for (const [name, value] of Object.entries(facts)) lines.add(`({ ${name}: ${JSON.stringify(sampleOf(value))} }) satisfies ${type};`);
        }
      }
      cluster.close();
    }
  }
  const folder = createProject(context, []);
  writeFileSync(join(folder, "facts.ts"), [...lines].join("\n"));
  assert.deepEqual(compile(folder, ["facts.ts"], { exactOptionalPropertyTypes: true }).errors, []);
});

test("real facts and files have the declared types, also with exactOptionalPropertyTypes", { skip }, async (context) => {
  const { Cluster, protocols } = await load("package.js");
  const lines = ['import { Cluster, type Facts, type ScenarioFile } from "lamplight";'];
  // Without the index signature, an undeclared fact is an error.
  lines.push("type Known<T> = { [Key in keyof T as string extends Key ? never : Key]?: T[Key] };");
  for (const protocol of protocols()) {
    const cluster = await Cluster.open({ protocol });
    await cluster.intervene({ crash: { node: 1 } });
    await cluster.step(60);
    for (const [party, facts] of Object.entries(await cluster.facts())) lines.push(`(${JSON.stringify(facts)}) satisfies Known<Facts["${party}"]>;`);
    lines.push(`(${await cluster.file()}) satisfies ScenarioFile;`);
    cluster.close();
  }
  for (const stored of ["d06d5f3", "ebd6c69", "f286690f", "a3181632", "09c41c5b"].map((release) => `tests/compat/stored/${release}`)) {
    for (const name of readdirSync(stored).filter((name) => name.endsWith(".json"))) lines.push(`await Cluster.open({ file: ${read(join(stored, name))} });`);
  }
  for (const [, id] of read("tests/compat/js-api.txt").matchAll(/^files posters\/([\w-]+\/[\w-]+): /gm)) lines.push(`await Cluster.open({ scenario: "${id}" });`);
  assert.ok(lines.some((line) => line.includes('scenario: "raft/calm"')));
  const folder = createProject(context, ["tests/compat/types/released.ts"]);
  writeFileSync(join(folder, "real.ts"), lines.join("\n"));
  assert.deepEqual(compile(folder, ["real.ts", "released.ts"], { exactOptionalPropertyTypes: true }).errors, []);
});
