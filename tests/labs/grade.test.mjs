// `npx lamplight grade`, from the package that the `package` stage has built.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { after, test } from "node:test";
import { readLab } from "../../src/tools/site/labs/content.mjs";

const { reference, text } = readLab("echo");
const cwd = mkdtempSync(join(tmpdir(), "lamplight-"));
after(() => rmSync(cwd, { recursive: true }));
writeFileSync(join(cwd, "right.js"), `\ufeff${reference.replaceAll("\n", "\r\n")}`, "utf16le");
writeFileSync(join(cwd, "wrong.js"), text.en.starter);
writeFileSync(join(cwd, "image.js"), Buffer.from([0x89, 0x50, 0, 0]));

function grade(...args) {
  const options = { cwd, encoding: "utf8", env: { ...process.env, LC_ALL: "C" } };
  const { status, stdout, stderr } = spawnSync(process.execPath, [resolve("target/package/bin/lamplight.mjs"), "grade", ...args], options);
  return { status, stdout, stderr, verdicts: stdout.match(/^\w+/gm) };
}

test("a correct program passes with a teacher's seeds", () => {
  const { status, stdout } = grade("lab/echo", "right.js", "--seeds", "900..902,77");
  assert.match(stdout, /^passed\tright.js\t5\/5\n/);
  assert.equal(status, 0);
});

test("each submission gets its own verdict, and a failure's link can be graded", () => {
  const all = grade("lab/echo", "missing.js", "image.js", "wrong.js");
  assert.deepEqual([all.status, all.verdicts], [2, ["unreadable", "unreadable", "failed"]]);
  const link = grade("lab/echo", /\tfailed\tlost-request\tseed 1\t.*\t(#run=\S+)/.exec(all.stdout)[1]);
  assert.deepEqual([link.status, link.verdicts], [1, ["failed"]]);
});

test("--json has the verdicts of submissions and of a class", () => {
  const [unreadable, failed] = JSON.parse(grade("lab/echo", "missing.js", "wrong.js", "--json").stdout);
  assert.deepEqual([unreadable.verdict, failed.verdict], ["unreadable", "failed"]);
  const link = failed.checks.find(({ id }) => id === "lost-request").details.at(-1);
  writeFileSync(join(cwd, "json.csv"), `name,link\n=007,${link}\nabsent,\n`);
  const { status, stdout } = grade("lab/echo", "--class", "json.csv", "--json");
  assert.deepEqual(JSON.parse(stdout).map(({ cells, verdict }) => [cells[0], verdict]), [["=007", "failed"], ["absent", "missing"]]);
  assert.equal(status, 1);
});

test("a sheet without submissions does not pass", () => {
  writeFileSync(join(cwd, "empty.csv"), "name,link\n");
  const { status, stdout, stderr } = grade("lab/echo", "--class", "empty.csv", "--links", "link");
  assert.deepEqual([status, stdout], [2, ""]);
  assert.match(stderr, /no submissions/);
});

test("wrong arguments say what is valid", () => {
  assert.match(grade("lab/ecko", "right.js").stderr, /lab\/echo, lab\/unique-ids/);
  assert.match(grade("lab/echo", "right.js", "--seeds", "9..1").stderr, /like 7,100..150/);
});

test("the answer key of each foundations challenge is graded as solved", () => {
  const challenges = JSON.parse(readFileSync("static/challenges.json", "utf8")).filter(({ file }) => file);
  assert.ok(challenges.length);
  for (const { id, number, key } of challenges) {
    const { status, verdicts } = grade(`${id}#${number}`, `#${key}`, "missing.json");
    assert.deepEqual([status, verdicts], [2, ["solved", "unreadable"]], id);
  }
});

const handIn = (name) => readFileSync(`tests/labs/hand-in/${name}`, "utf8");
const [LINK] = /https\S+/.exec(handIn("link-with-words-a.txt"));

function write(path, content) {
  mkdirSync(dirname(join(cwd, path)), { recursive: true });
  writeFileSync(join(cwd, path), content);
  return path;
}

test("a class's folder gets a row for each student, and what cannot be read never fails", () => {
  const escaped = reference.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
  const linked = JSON.parse(handIn("saved-run-a.json")).setup.options.program.join("\n");
  const report = (...blocks) => [`My run: ${LINK}.`, ...blocks.map((code) => `~~~js\n${code}\n~~~`)].join("\n\n");
  const files = {
    ...Object.fromEntries(["link-with-words-a.txt", "lms-text-a.html", "saved-run-a.json"].map((name) => [`passed ${name}`, handIn(name)])),
    "passed mail.txt": `${LINK.replace(/.{1,72}/g, "> $&\r\n")}Thanks`,
    "passed shortened.html": `<a href="https://example.org/?url=${encodeURIComponent(LINK)}&amp;x=1">${LINK.slice(0, 60)}…</a>`,
    "passed pasted.html": `<p>${escaped.replaceAll("  ", "&nbsp; ").replaceAll("\n", "<br>")}</p>`,
    "passed block.md": `My answer:\n\n\`\`\`js\n${reference}\`\`\`\n`,
    "passed run.md": `~~~json\n${handIn("saved-run-a.json")}\n~~~`,
    "passed link and copy.md": report(`// My program\n${linked.replaceAll("  ", "\t")}`),
    "passed link and excerpts.md": report(`${/node\.on\(.*/.exec(linked)[0]}\n  // ...\n});`, "await node.sleep(123);"),
    "unreadable link and another.md": report('node.on("echo", () => {});'),
    "unreadable link and typo.md": report(`${linked}}`),
    "passed folder/src/echo.js": reference,
    "passed folder/report.pdf": "%PDF-1.7",
    "failed comment.js": `// ${LINK}\n${text.en.starter}`,
    "failed syntax.js": `${reference}}`,
    "missing folder/.DS_Store": "",
    "unreadable empty.js": "",
    "unreadable word.txt": "Sorry",
    "unreadable prose.txt": `Here it is.\n${reference}`,
    "unreadable rich.js": `{\\rtf1 ${reference}}`,
    "unreadable cut.txt": LINK.slice(0, 200),
    "unreadable cut.json": handIn("saved-run-a.json").slice(0, 900),
    "unreadable two/a.js": reference,
    "unreadable two/b.js": text.en.starter,
  };
  for (const [name, content] of Object.entries(files)) write(`class/${name}`, content);
  symlinkSync("../right.js", join(cwd, "class/unreadable symlink.js"));
  const { status, stdout } = grade("lab/echo", "--class", "class");
  const [header, ...rows] = stdout.trimEnd().split("\n");
  assert.deepEqual([status, header, rows.length], [2, '\ufeff"submission","verdict","reason"', 24]);
  for (const row of rows) assert.match(row, /^"(\w+) [^"]+","\1",/);
});

test("a class's reasons include a program's warnings", () => {
  write("warned/ada.js", reference.replace("await node.rpc", "node.rpc"));
  assert.match(grade("lab/echo", "--class", "warned").stdout, /"ada.js","failed",.*Warning: Line \d+: Without await/);
});

test("a link with a changed character never fails", () => {
  const links = Array.from({ length: 30 }, (_, at) => `${LINK.slice(0, 250 + 5 * at)}A${LINK.slice(251 + 5 * at)}`);
  const { verdicts } = grade("lab/echo", ...links);
  assert.equal(verdicts.filter((it) => ["unreadable", "passed"].includes(it)).length, links.length);
});

test("a class's sheet comes back with its verdicts", () => {
  const whole = grade("lab/echo", "--class", write("class.csv", handIn("class-a.csv")));
  assert.deepEqual([whole.status, whole.stdout.split("\n")[2]], [0, `"Bo","${LINK}","passed","5 of 5 checks pass."`]);
  const sheet = Buffer.from('Week 1\r\n\r\nName;Link\r\n\xd5\xc5\xc8\xfd;\r\n"=A;""B""";right.js\r\n007\r\n', "latin1");
  const { status, stdout, stderr } = grade("lab/echo", "--class", write("gbk.csv", sheet), "--links", "link");
  assert.equal(stdout, `\ufeff"Week 1","","",""
"Name","Link","verdict","reason"
"张三","","missing","no link was submitted"
"'=A;""B""","right.js","unreadable","this is not a link to a run"
"'007","","missing","no link was submitted"
`);
  assert.match(stderr, /--encoding[^]*1 of 3/);
  assert.equal(status, 2);
});

test("a sheet keeps its names in each encoding that Windows saves", () => {
  const sheetOf = (name) => `Name,Link\r\n${name},${LINK}\r\n`;
  const sheets = [
    ["张三", Buffer.from(sheetOf("张三")), false],
    ["张三", Buffer.from(`\ufeff${sheetOf("张三")}`), false],
    ["张三", Buffer.from(`\ufeff${sheetOf("张三")}`, "utf16le"), false],
    ["Ada", Buffer.from(sheetOf("Ada")), false],
    ["张三", Buffer.from(sheetOf("\xd5\xc5\xc8\xfd"), "latin1"), true],
    ["Renée O’Brien", Buffer.from(sheetOf("Ren\xe9e O\x92Brien"), "latin1"), true],
    ["김민준", Buffer.from(sheetOf("\xb1\xe8\xb9\xce\xc1\xd8"), "latin1"), false, "--encoding", "euc-kr"],
  ];
  for (const [name, bytes, isGuessed, ...flags] of sheets) {
    const { stdout, stderr } = grade("lab/echo", "--class", write("names.csv", bytes), "--json", ...flags);
    assert.deepEqual([JSON.parse(stdout)[0].cells[0], stderr.includes("--encoding")], [name, isGuessed]);
  }
});

test("a wrong or unknown encoding is refused", () => {
  const sheet = write("wrong.csv", Buffer.from(`Jos\xe9,${LINK}`, "latin1"));
  assert.match(grade("lab/echo", "--class", sheet, "--encoding", "utf-8").stderr, /not text in utf-8/);
  assert.match(grade("lab/echo", "--class", sheet, "--encoding", "klingon").stderr, /Unknown encoding "klingon"/);
});

test("an ambiguous sheet is refused", () => {
  for (const [sheet, why] of [[`A,${LINK},${LINK}`, /--links/], [`"A,${LINK}\nB,${LINK}`, /row 1.*quotation/], ["PK\x03\x04", /as CSV/], ["A,B", /No cell/]]) {
    const { status, stdout, stderr } = grade("lab/echo", "--class", write("bad.csv", sheet));
    assert.deepEqual([status, stdout], [2, ""]);
    assert.match(stderr, why);
  }
});

test("a foundations challenge is graded for a class", () => {
  const { id, number, key } = JSON.parse(readFileSync("static/challenges.json", "utf8")).find(({ file }) => file);
  const sheet = grade(`${id}#${number}`, "--class", write("runs.tsv", `A\t#${key}\nB\t${LINK}\nC\t\n`));
  assert.match(sheet.stdout, /"solved".*\n.*"not solved".*\n.*"missing"/);
  assert.equal(sheet.status, 1);
  write("runs/A/text.html", `<p><a href="https://example.org/#${key}">My run</a></p>`);
  assert.match(grade(`${id}#${number}`, "--class", "runs").stdout, /"A","solved"/);
});

test("the guide's private script finds what the public checks miss, and a faulty script grades nobody", () => {
  const [, script] = /```text\n(.*?)```/s.exec(readFileSync("docs/guides/TEACHING.md", "utf8"));
  write("private/secret.lamp", script);
  write("fitted.js", reference.replace(/node\.on\("echo".*\n/, '$&if (request.body.echo === "secret") return;\n'));
  const { stdout, verdicts } = grade("lab/echo", "right.js", "fitted.js", "--script", "private");
  assert.deepEqual([verdicts, stdout.match(/(?<=^\tfailed\t)\S+/gm)], [["passed", "failed"], ["private/secret"]]);
  const typo = grade("lab/echo", "right.js", "--script", write("typo.lamp", script.replace("heal", "hael")));
  assert.deepEqual([typo.status, typo.stdout], [2, ""]);
  assert.match(typo.stderr, /typo.lamp.*hael/);
});
