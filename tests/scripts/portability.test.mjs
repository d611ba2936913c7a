// Searches the shell scripts for constructs that macOS lacks: it ships bash 3.2, GNU Make 3.81 and BSD tools.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

/** What is wrong, its pattern, and an example that the pattern must find. */
const RULES = [
  ['an empty array is unset under `set -u`; write ${a[@]+"${a[@]}"}', /(?<!\+")\$\{\w+\[[@*]\](?!:?[-+])/, 'cargo "${flags[@]}"'],
  ['empty arguments can be unset under `set -u`; write ${1+"$@"}', /(?<!\+")\$[@*]|\$\{[@*](?!:?[-+])/, 'run "$@"'],
  ["a builtin of bash 4", /\b(mapfile|readarray|coproc|wait -[nfp])\b/, "mapfile -t lines"],
  ["a variable attribute of bash 4", /\b(declare|local|typeset) -\w*[Aglnu]/, "declare -A map"],
  ["an expansion of bash 4", /\$\{\w+(\[[^\]]*\])?(\^|,|@[A-Za-z]|:\d+:-\d)|\$\{\w+\[-\d|\{\d+\.\.\d+\.\./, "${name,,}"],
  ["an operator of bash 4", /&>>|\|&|;&|\[ -v |exec \{\w+\}/, "make |& tee"],
  ["an option or variable of bash 4", /\b(globstar|lastpipe|inherit_errexit|BASHPID|EPOCH(SECONDS|REALTIME))\b/, "shopt -s globstar"],
  ["bash 3.2 cannot parse `case` in a command substitution", /\$\([^)]*\bcase\b/, "x=$(case a in a) ;; esac)"],
  ["a tool that macOS lacks", /(^|[\s(|])(nproc|timeout|flock|realpath|tac|shuf|setsid|stdbuf|(md5|sha\d+)sum)\b/, "-j $(nproc)"],
  ["a GNU option", /\b(sed -\w*[irz]|grep -\w*P|readlink -[fem]|stat -c|date -d|xargs -[rd]|cp -\w*[tTu]|head -n ?-\d|du -b|find .* -printf)/, "sed -i s/a/b/"],
  ["a GNU long option", /\b(sed|awk|cp|mv|rm|ln|ls|mkdir|mktemp|cut|tr|head|tail|xargs|wc)( -\w+)* --\w/, "cp --parents a b"],
  ["a GNU sed escape", /\bsed [^'|]*'[^']*\\[+?|swb]/, "sed 's/a\\+//'"],
  ["a GNU awk function", /\b(gensub|asorti?|strftime|systime)\(/, "gensub(/a/, 1, 1)"],
  ["a feature of Make 3.82 or later", /^\.(ONESHELL|SHELLFLAGS)|^\w+ (!|::)= |\$\(file /, ".ONESHELL:"],
];

const scripts = readdirSync("scripts", { withFileTypes: true })
  .filter((entry) => entry.isFile() && /^[\w-]+(\.sh)?$/.test(entry.name))
  .map(({ name }) => `scripts/${name}`);

test("each rule finds its example", () => {
  for (const [, pattern, example] of RULES) assert.match(example, pattern);
});

test("no script uses what macOS lacks", () => {
  assert.ok(scripts.includes("scripts/build"));
  const found = [...scripts, ".ci/run", "Makefile"].flatMap((file) =>
    readFileSync(file, "utf8")
      .split("\n")
      .flatMap((line, at) => RULES.filter(([, pattern]) => !/^\s*#/.test(line) && pattern.test(line)).map(([why]) => `${file}:${at + 1}: ${why}`)),
  );
  assert.deepEqual(found, []);
});

test("no lock file names a registry host", () => {
  for (const folder of ["scripts/lint", "scripts/node-tools", "tests/e2e"]) {
    assert.ok(!readFileSync(`${folder}/package-lock.json`, "utf8").includes('"resolved"'), `${folder}: install with --omit-lockfile-registry-resolved`);
  }
});
