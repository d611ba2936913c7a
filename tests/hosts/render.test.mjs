// `npx lamplight render --stops`, and the pictures of the scripts that authors have written.

import assert from "node:assert/strict";
import { linkSync, readFileSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { FIGURES, lamplight, project } from "./project.mjs";
import { fence } from "./story.mjs";
import { filesIn } from "./support.mjs";

const field = (name) => readFileSync(`tests/field/figures/${name}.lamp`, "utf8");
const STILL = field("still");
const textsOf = (svg) => [...svg.matchAll(/>([^<]*)<\/text>/g)].map(([, text]) => text);
const render = (folder, line, status) => lamplight(folder, ["render", ...line.split(" ")], status);
const stopOf = (script, stop = 1) => render(project({ "a.lamp": script }), `a.lamp --stop ${stop} --no-caption`).stdout;

test("a stop has the figure's picture and caption, without what the script hides", () => {
  const folder = project({ "a.lamp": STILL });
  const texts = textsOf(render(folder, "a.lamp --stop 1").stdout);
  assert.ok(texts.includes("east") && texts.includes("east leads."), texts);
  assert.doesNotMatch(texts.join(), /no-op|term/);
  assert.match(textsOf(stopOf(STILL.replace(/^hide .*\n/m, ""))).join(), /no-op/);
  assert.ok(!textsOf(stopOf(STILL)).includes("east leads."));
});

test("the output's extension selects the format, and all stops have one size", () => {
  const folder = project({ "a.lamp": STILL });
  for (const format of ["svg", "png", "pdf"]) render(folder, `a.lamp --stops --output out/a.${format}`);
  assert.deepEqual(filesIn(join(folder, "out")), ["a-1.png", "a-1.svg", "a-2.png", "a-2.svg", "a.pdf"]);
  const read = (name) => readFileSync(join(folder, "out", name));
  const [first, second] = ["a-1.svg", "a-2.svg"].map((name) => /width="(\d+)" height="(\d+)"/.exec(read(name)).slice(1).map(Number));
  assert.deepEqual(first, second);
  assert.ok(first[1] < 360, "the picture is cropped");
  assert.deepEqual([read("a-2.png").readUInt32BE(16), read("a-2.png").readUInt32BE(20)], first.map((length) => 3 * length));
  assert.match(read("a.pdf").toString("latin1"), /^%PDF[^]*\/Count 2/);
});

test("a request that cannot be met writes nothing, and names the remedy", () => {
  const folder = project({ "a.lamp": STILL, "rare.lamp": STILL.replace("All are down.", "\u{10FFFD}"), "false.lamp": `${STILL}expect now east is up\n` });
  for (const [line, status, remedy] of [
    ["a.lamp --stops --output a.gif", 2, /\.svg, \.png or \.pdf/],
    ["a.lamp --stops", 2, /--output/],
    ["a.lamp --stop 3", 2, /last stop is number 2/],
    ["a.lamp --stop 1 --animate", 2, /either --stop or --animate/],
    ["a.lamp --step 1 --no-caption", 2, /needs --stops/],
    ["raft/calm --stop 1", 2, /no stops/],
    ["rare.lamp --stops --output a.png", 2, /\u{10FFFD}.*--font/u],
    ["a.lamp --stops --font a.lamp --output a.pdf", 2, /not a TrueType/],
    ["false.lamp --stops --output a.svg", 1, /^false\.lamp:\d+: /],
    ["false.lamp --step 9 --output a.svg", 1, /^false\.lamp:\d+: /],
    ["a.lamp --step 5 --output a.png", 2, /a\.png.*SVG.*--stops/],
    ["a.lamp --animate --output a.gif", 2, /a\.gif.*SVG/],
  ]) {
    assert.match(render(folder, line, status).stderr, remedy, line);
  }
  assert.equal(filesIn(folder).length, 3);
});

test("no image replaces an input or another image, however its path is spelled", () => {
  const page = '<lamplight-cluster src="a-2.svg"></lamplight-cluster>';
  const folder = project({ "a-2.svg": STILL, "page.html": page });
  symlinkSync("a-2.svg", join(folder, "link.svg"));
  linkSync(join(folder, "a-2.svg"), join(folder, "hard.svg"));
  symlinkSync("b-2.svg", join(folder, "b-1.svg"));
  for (const [line, reason] of [
    ["a-2.svg --stops --output a.svg", /is an input/],
    ["a-2.svg --step 5 --output hard.svg", /is an input/],
    ["a-2.svg --step 5 --output absent/../a-2.svg", /is an input/],
    ["page.html --stop 1 --output link.svg", /is an input/],
    ["a-2.svg --stops --output b.svg", /b-1\.svg and b-2\.svg are the same file/],
  ]) {
    assert.match(render(folder, line, 2).stderr, reason, line);
  }
  assert.equal(readFileSync(join(folder, "a-2.svg"), "utf8"), STILL);
  assert.deepEqual(readdirSync(folder).sort(), ["a-2.svg", "b-1.svg", "hard.svg", "link.svg", "page.html"]);
});

test("a figure is rendered with its attributes, and its claims are checked under its seed", () => {
  const script = 'protocol raft\nnodes 5\nsay "Before."\nzh "之前。"\nexpect any node leads\nsay "{cluster.leader} leads."\nzh "{cluster.leader} 当选。"\n';
  const draw = (attributes, flags, text = script, status = 0) => render(project({ "a.md": fence(attributes, text) }), `a.md ${flags}`, status);
  const seeded = (seed) => script.replace("nodes", `seed ${seed}\nnodes`);
  const leaderIn = ({ stdout }) => /(n\d) leads\./.exec(stdout)[1];
  const own = leaderIn(draw("", "--stop 2"));
  const seed = [2, 3, 4, 5].find((other) => leaderIn(draw("", "--stop 2", seeded(other))) !== own);
  assert.equal(draw(`seed=${seed}`, "--stop 2").stdout, draw("", "--stop 2", seeded(seed)).stdout);
  assert.match(draw(`seed=${seed}`, "--step 5", `${script}expect now ${own} leads\n`, 1).stderr, /^a\.md:\d+: /);
  assert.match(draw("seed=x", "--stop 1", script, 2).stderr, /Invalid seed/);
  assert.match(draw("lang=zh", "--stop 1").stdout, /之前/);
  assert.match(draw("lang=zh", "--stop 1 --lang en").stdout, /Before/);
  assert.equal(leaderIn(draw('start="any node leads"', "--stop 1")), own);
  assert.match(draw("end=10", "--stop 2", script, 2).stderr, /last stop is number 1/);
  assert.notEqual(draw("drawing=network", "--stop 1").stdout, draw("", "--stop 1").stdout);
  const element = project({ "a.html": '<lamplight-cluster scenario="raft/calm" nodes="7" end="40"></lamplight-cluster>' });
  assert.ok(textsOf(render(element, "a.html --animate").stdout).includes("n7"));
});

test("the released flags write SVG, and search a script from its start", () => {
  const folder = project({ "a.lamp": STILL });
  render(folder, "a.lamp --animate --output a.svg");
  assert.match(readFileSync(join(folder, "a.svg"), "utf8"), /^<svg /);
  assert.match(lamplight(folder, ["render", "a.lamp", "--until", "any node leads"]).stdout, /leader/);
  assert.doesNotMatch(render(folder, "a.lamp --step 20 --poster").stdout, /var\(|light-dark/);
});

test("a page's figure is rendered, and its mistakes have the page's lines", () => {
  const folder = project({ "one.md": fence("", STILL), "two.md": `${fence("", "protocol raft\ncrsh n1\n")}\n<lamplight-cluster src="a.lamp"></lamplight-cluster>`, "a.lamp": STILL, "none.md": "Hello" });
  const expected = render(folder, "a.lamp --stop 2").stdout;
  assert.equal(render(folder, "one.md --stop 2").stdout, expected);
  assert.equal(render(folder, "two.md --figure 2 --stop 2").stdout, expected);
  assert.match(render(folder, "two.md --stop 1", 2).stderr, /--figure 1 {2}two\.md:2\n {2}--figure 2/);
  assert.match(render(folder, "two.md --figure 1 --stop 1", 2).stderr, /^two\.md:4: /);
  assert.match(render(folder, "none.md --animate", 2).stderr, /Found no/);
});

test("the real pages and the reference's examples have no mistake and no warning", () => {
  const pages = ["ceph", "citus", "swarm", "tidb-zones", "hide-ends-header", "nested-groups"].map((name) => [`${name}.md`, fence("", field(name))]);
  const references = ["", ".zh"].map((lang) => [`reference${lang}.md`, readFileSync(`docs/reference/SCRIPT_SUMMARY${lang}.md`, "utf8").replaceAll("```lamp\n", "```lamplight\n")]);
  const { stdout, stderr } = lamplight(project(Object.fromEntries([...pages, ...references])), FIGURES);
  assert.match(stdout, /Figures checked: 14/);
  assert.equal(stderr, "");
});

test("a membership change can be awaited, and its entries hidden", () => {
  const script = field("membership");
  const { stderr } = render(project({ "a.lamp": script }), "a.lamp --stop 1", 1);
  assert.match(stderr, /east rejects[^]*wait until not leader\.changing/);
  const waiting = script.replace("east add n5", "wait until not leader.changing\n$&");
  assert.match(textsOf(stopOf(waiting)).join(), /\d voters|joint/);
  assert.doesNotMatch(textsOf(stopOf(`${waiting}hide configurations\n`)).join(), /\d voters|joint/);
});

test("a cluster starts with learners, which look different from voters and from removed members", () => {
  const script = (lines) => `protocol raft\nnodes 4\nname n1 "east"\n${lines}\nwait 500ms\nsay "Here."\n`;
  const outlines = (svg) => [...svg.matchAll(/<rect[^>]* width="\d{3}[^>]*>/g)].map(([rect]) => /stroke-dasharray="[^"]*"/.exec(rect)?.[0]).filter(Boolean);
  const elect = "fire election timer of east\nexpect east.commit_index = 1";
  const voters = stopOf(script(elect));
  const learner = stopOf(script(`set options.learners = [n4]\n${elect}\nexpect east.voters = 3 and n4 is a learner and n4.commit_index = 1`));
  const removed = stopOf(script(`${elect}\neast remove n4\nexpect east.voters = 3 and not east.changing`));
  assert.deepEqual(outlines(voters), []);
  assert.ok(textsOf(learner).includes("learner"));
  assert.equal(outlines(learner).length, 1);
  assert.equal(outlines(removed).length, 1);
  assert.notEqual(learner.replaceAll("learner", ""), removed.replaceAll("non-member", ""));
});

test("zones nest in a region, with round-trip times at either level", () => {
  const header = 'protocol raft\nnodes 3\nzone "a" n1 c1\nzone "b" n2\nzone "c" n3\nregion "west" a b\nrtt a b 4ms\nrtt west c 60ms\n';
  const write = (number) => `c1 put x 1\nexpect c1.answered = ${number}\nsay "Written."\n`;
  const script = `${header}fire election timer of n1\nwait 1s\n${write(1)}crash b\n${write(2)}`;
  const [near, far] = [1, 2].map((stop) => textsOf(stopOf(script, stop)));
  assert.ok(["west", "a", "c", "4 ms", "c ↔ west: 60 ms"].every((text) => near.some((drawn) => drawn.replace(/\s/g, " ") === text)), near);
  const latency = (texts) => Number(/· ([\d.]+)\sms/.exec(texts.join())[1]);
  assert.ok(latency(near) < 10 && latency(far) >= 60, `${near} ${far}`);
  assert.match(render(project({ "a.lamp": `${header}region "us" west c\n` }), "a.lamp --stop 1", 2).stderr, /`west` contains groups, and groups nest only one level/);
});

test("an idle client can be hidden, hide holds in the next run, and a fact counts the keys that moved", () => {
  const script = 'protocol raft\nnodes 3\nname n1 "east"\nname c1 "app"\nhide idle-clients no-ops\nwait 1s\nsay "Idle."\napp put x 1\nexpect app waits\nsay "Busy."\n---\nwait 1s\nsay "Again."\n';
  assert.deepEqual([1, 2, 3].map((stop) => textsOf(stopOf(script, stop)).filter((text) => /^app|no-op/.test(text))), [[], ["app"], []]);
  const join = 'scenario consistent-hashing/groceries\nwait until step 16\nexpect now cluster.moved = 0\nn4 join\nexpect n4 is a member and n4.keys = 3\nsay "{cluster.moved} keys moved."\n';
  assert.ok(textsOf(render(project({ "a.lamp": join }), "a.lamp --stop 1").stdout).includes("3 keys moved."));
});

test("a ring can start without a key, and its arrow avoids the servers", () => {
  const script = 'protocol consistent-hashing\nnodes 4\nset options.tokens = [0, 25, 50, 75]\nset options.key_tokens = [{key: cart, token: 24}]\nshow hash\nfollow none\nsay "Bare."\nfollow cart\nsay "Walk."\n';
  const [bare, walk] = [1, 2].map((stop) => stopOf(script, stop));
  assert.doesNotMatch(textsOf(bare).join(), /user|cart|replica/);
  assert.match(textsOf(walk).join(), /replica 3/);
  assert.match(walk, /<path d="M[^"A]*" fill="#f7b538"/);
});

test("a script without a stop may hide parts, and a renamed message renames its reply", () => {
  const folder = project({ "a.lamp": "protocol raft\nhide terms\n", "b.lamp": "protocol raft\nhide ?\n" });
  render(folder, "a.lamp --step 3");
  assert.match(render(folder, "b.lamp --step 3", 2).stderr, /terms/);
  assert.ok(textsOf(stopOf(STILL.replace("hide", 'word AppendEntries "append"\nhide'))).includes("append reply"));
});
