// Extends the description of js-api-ebd6c69.mjs by what release f286690f added, and by the declared type of each field.
//
//   node tests/compat/js-api-f286690f.mjs PACKAGE_FOLDER     prints the lines that js-api-ebd6c69.txt lacks;
//                                                           js-api-f286690f.txt is this output for that release

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { describeAdditions } from "./js-api-ebd6c69.mjs";
import { shape } from "./js-api.mjs";
import { ts } from "./project.mjs";

const ALIASES = ["2pc", "3pc", "dynamo", "glusterfs", "kafka", "zk", "zookeeper"];

/**
 * A wider type breaks the code that reads a field, and a narrower one the code that writes it, so a union is one line. Strings and
 * objects' fields have lines of their own, because a release may add to them.
 */
function* fieldTypes(path, type) {
  const alternatives = new Set();
  for (const member of ts.isUnionTypeNode(type) ? type.types : [type]) {
    if (member.members) {
      alternatives.add("object");
      for (const field of member.members.filter((one) => ts.isPropertySignature(one) || ts.isGetAccessor(one))) {
        yield* fieldTypes(`${path}.${field.name.text}${field.questionToken ? "?" : ""}`, field.type);
      }
    } else if (ts.isArrayTypeNode(member) && member.elementType.members) {
      alternatives.add("array");
      yield* fieldTypes(`${path}[]`, member.elementType);
    } else if (member.literal && ts.isStringLiteral(member.literal)) {
      alternatives.add("literal");
      yield `${path}: "${member.literal.text}"`;
    } else {
      alternatives.add(member.getText().replace(/\s+/g, " "));
    }
  }
  yield `${path}: ${[...alternatives].sort().join(" | ")}`;
}

function* declaredTypes(folder) {
  for (const name of ["lamplight.d.ts", "properties.d.ts", "facts.d.ts"]) {
    const { statements } = ts.createSourceFile(name, readFileSync(resolve(folder, name), "utf8"), ts.ScriptTarget.ES2022, true);
    // The generic types check literals. The consumers test what they accept, which leaves their definitions free.
    for (const statement of statements.filter(({ typeParameters }) => !typeParameters)) {
      if (ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement)) yield* fieldTypes(`declared ${statement.name.text}`, statement.type ?? statement);
    }
  }
}

async function stories(Cluster) {
  const cluster = await Cluster.open({ scenario: "raft/figure-8-broken" });
  const lines = [...shape("Cluster.verdicts()", await cluster.verdicts())];
  await cluster.until("violated");
  const [review, story] = [await cluster.verdicts(), await cluster.story()];
  const verdict = review.verdicts.find(({ kind }) => kind === "invariant");
  lines.push(
    ...shape("Cluster.verdicts().verdicts[]", verdict),
    `Cluster.verdicts() finds: ${verdict.property} at step ${verdict.step}`,
    // Which kinds of passages and rows a story uses is a matter of narration.
    ...[...shape("Cluster.story()", story)].filter((line) => !/\.rows\[\]|\.kind: |\.address\./.test(line)),
    `Cluster.story({ step: 20 }) ends at: ${(await cluster.story({ step: 20, all: true })).step}`,
    `Cluster.exportStory("svg"): ${/^<svg/.exec(await cluster.exportStory("svg"))}`,
    `Cluster.exportStory("mermaid"): ${/^sequenceDiagram/m.exec(await cluster.exportStory("mermaid", { step: 20 }))}`,
  );
  await cluster.load({ scenario: "paxos/calm" });
  lines.push(`Cluster.story() without a failure: ${await cluster.story()}, ${await cluster.exportStory("svg")}`);
  cluster.close();
  return lines;
}

export async function describeLaterApi(folder) {
  const { Cluster } = await import(pathToFileURL(resolve(folder, "package.js")));
  const lines = [...(await describeAdditions(folder, ["transactions/transfer", "kafka/failover"])), ...declaredTypes(folder), ...(await stories(Cluster))];
  for (const protocol of ALIASES) {
    const cluster = await Cluster.open({ protocol });
    lines.push(`alias ${protocol}: ${cluster.state().place.protocol}`);
    cluster.close();
  }
  return [...new Set(lines)].sort();
}

if (resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const earlier = new Set(readFileSync(new URL("js-api-ebd6c69.txt", import.meta.url), "utf8").split("\n"));
  console.log((await describeLaterApi(process.argv[2])).filter((line) => !earlier.has(line)).join("\n"));
}
