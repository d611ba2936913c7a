// The build's checks of the pages about outages. `PAGE=target/dev-page` selects another build.

import assert from "node:assert/strict";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { playOutage, readOutage } from "../../src/tools/site/course/outages.mjs";
import { isInTier } from "../tier.mjs";

const HEAD = "---\ntitle: T\nsummary: S\nminutes: 1\nlesson: raft/1\nsource: https://example.org/\n---\n";
const FIGURE = '```lamplight\nprotocol raft\nnodes 3\nexpect now n1.term = 0\nsay n1 "Start."\n```\n';

test("a false claim or a translation with another run fails at its line", { skip: !isInTier("raft") }, async () => {
  const { Cluster } = await import(pathToFileURL(resolve(process.env.PAGE || "dist", "embed/cluster.js")));
  const read = (file, second) => readOutage(file, `${HEAD}${FIGURE}\n${second}`);
  const play = (from, to) => playOutage({ en: read("en.md", FIGURE), zh: read("zh.md", FIGURE.replace(from, to)) }, "raft", Cluster);
  assert.equal((await play("Start.", "开始。")).zh[1][0].description, "开始。");
  await assert.rejects(play("term = 0", "term = 7"), /zh.md:18: .*n1.term = 0/);
  await assert.rejects(play("say", "sya"), /zh.md:19: /);
  await assert.rejects(play(FIGURE, ""), /zh.md:1: .*number of figures/);
  for (const edit of [["nodes 3", "nodes 3\nseed 2"], ["say n1", "say n2"], ["n1.term", "n2.term"]]) await assert.rejects(play(...edit), /zh.md:15: .*differ/);
});
