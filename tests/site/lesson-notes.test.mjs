// A teacher's notes in the text of a lesson.

import assert from "node:assert/strict";
import { test } from "node:test";
import { readLesson, skeleton } from "../../src/tools/site/lessons/lesson-text.mjs";

test("a note stands below what it is about, in both languages", () => {
  const lesson = (...lines) => readLesson("a.md", ["---", "title: T", "summary: S", "scenario: raft/calm", "minutes: 1", "source: R", "---", ...lines].join("\n"));
  const english = lesson("@at start", "Text.", "", "@note Ask *who* votes.", "@note And why.");
  assert.deepEqual(english.parts.filter(({ is }) => is === "note").map(({ text }) => text), ["Ask *who* votes.", "And why."]);
  const same = (one) => skeleton(one).map(({ text }) => text);
  assert.deepEqual(same(lesson("@at start", "正文。", "", "@note 问谁投票。", "@note 为什么。")), same(english));
  assert.notDeepEqual(same(lesson("@at start", "正文。", "", "@note 问谁投票。")), same(english));
  assert.throws(() => lesson("@note First."), /a\.md:8: a @note stands below what it is about/);
  assert.throws(() => lesson("Text.", "", "@note"), /@note says nothing/);
});
