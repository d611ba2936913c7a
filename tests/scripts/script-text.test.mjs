// What the element reads from a script before an engine has loaded.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { scriptWithProgram } from "../../src/web/embed/script-program.js";
import { bundle } from "../../src/tools/site/labs/bundle.mjs";

const load = (path) => import(`data:text/javascript,${encodeURIComponent(bundle(`src/web/${path}.ts`))}`);
const { isTour, scriptProtocol, stopTexts } = await load("embed/script-source");
const { figureAttributes } = await load("embed/figure-line");
const { dedented } = await load("embed/program");
const { fragmentOf, scriptIn } = await load("editor/link");

const LINES = ["# say \"A comment.\"", "protocol raft", "slot key = x", "figure loop", "", ' chapter "One"', 'say n1 "It says "{key}"."', "when n1 leads： say “领导者”", 'name n1 "a: say b"'];

test("CR, LF and CRLF end a line alike", () => {
  for (const end of ["\n", "\r\n", "\r"]) {
    const script = LINES.join(end);
    assert.deepEqual([scriptProtocol(script), isTour(script), stopTexts(script), figureAttributes(script)], ["raft", true, ['It says "x".', "领导者"], [["loop", ""]]]);
    assert.equal(isTour(["chapter", '"One"'].join(end)), false);
    assert.equal(dedented(["", "  one", "    two"].join(end)), ["one", "  two"].join(end));
    assert.ok(scriptWithProgram(script, "x").includes("protocol raft\nset options.program"));
  }
});

test("the largest script is read in linear time, whatever it repeats", () => {
  const readers = { isTour, scriptProtocol, stopTexts, figureAttributes, dedented, scriptWithProgram: (script) => scriptWithProgram(script, "") };
  const inputs = [["", "\n"], ["", "\r"], ["", " \r\n"], ["", "\u2028"], ["", " "], ["", ": say"], ["say ", "“"], ["figure ", "a=“ "], ["", 'say "{a}"\n']];
  for (const [start, unit] of inputs) {
    const script = `${start}${unit.repeat(1_000_000 / unit.length)}x`;
    // Each takes well under a second. In quadratic time, it takes minutes.
    for (const [name, read] of Object.entries(readers)) assert.doesNotThrow(() => runInNewContext("read(script)", { read, script }, { timeout: 10_000 }), `${name} of ${JSON.stringify(unit)}`);
  }
});

test("an editor link survives a sentence and a mail, and one that is cut short is refused", () => {
  for (let count = 1; count <= LINES.length; count += 1) {
    const script = LINES.slice(0, count).join("\n");
    const link = fragmentOf(script);
    const ends = [".", ").", "%E3%80%82", "?utm_source=mail", "%20and%20so%20on"].map((end) => link + end);
    const breaks = ["\r\n", "%0D%0A", "%20"].map((gap) => link.slice(0, 20) + gap + link.slice(20));
    for (const changed of [...ends, ...breaks, link.replace("=", "%3D"), link.replace("=", "%253d")]) assert.equal(scriptIn(changed), script, changed);
    for (let length = 0; length < link.length; length += 1) assert.throws(() => scriptIn(`${link.slice(0, length)}.`), link.slice(0, length));
  }
});
