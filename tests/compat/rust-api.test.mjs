// @ts-check
// Tests the checker in rust-api/ on real rustdoc output. Each case is a module of the crate `app`, so that rustdoc runs only three times.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { compare, withoutAccepted } from "./rust-api/compare.mjs";
import { describe, released } from "./rust-api/describe.mjs";

/** A crate that only the second version of `app` depends on. */
const OTHER = `
  mod private { #[derive(Clone)] pub struct Id(pub u8); impl Id { pub fn next(&self) -> Self { Id(1) } } pub struct Token; }
  pub use private::Id;
  pub type Micros = u64;
  #[doc(hidden)] pub mod compat { pub trait Log { fn id(&self) -> crate::Id; } pub fn token() -> crate::private::Token { loop {} } }
  pub mod retyped { pub fn f(_: u16) {} }`;

/** @type {Record<string, [before: string, after: string, ...breaks: string[]]>} */
const CASES = {
  move_to_another_crate: [
    `#[derive(Clone)] pub struct Id(pub u8); impl Id { pub fn next(&self) -> Id { Id(1) } }
     pub trait Log { fn id(&self) -> Id; } pub fn f(_: Id, _: u64) {} mod private { pub struct Token; } pub fn token() -> private::Token { loop {} }`,
    "pub use other::{Id, compat::*}; pub fn f(_: Id, _: other::Micros) {}",
  ],
  rename_with_reexport: ["pub struct A; pub fn f(_: A) {}", "pub struct B; pub use B as A; pub fn f(_: B) {}"],
  cyclic_globs: ["pub mod a { pub struct A; }", "pub mod a { pub use super::b::*; } pub mod b { pub use super::a::*; pub struct A; }"],
  additions: [
    "#[non_exhaustive] pub enum E { A } pub struct S { pub a: u8, b: u8 } pub trait T {}",
    "#[non_exhaustive] pub enum E { A, B } #[derive(Clone)] pub struct S { pub a: u8, pub c: u8 } pub trait T { fn f(&self) {} } pub fn g() {}",
  ],
  deprecating_and_hiding: ["pub fn f() {} pub fn g() {}", "#[deprecated] pub fn f() {} #[doc(hidden)] pub fn g() {}"],
  removing_hidden_items: ["#[doc(hidden)] pub fn f() {} pub struct S; impl S { #[doc(hidden)] pub fn g() {} fn h() {} }", "pub struct S;"],
  respelled_and_looser_bounds: ["pub fn f<A: Clone + Send>(a: &A) {}", "pub fn f<B: ?Sized>(b: &B) where B: Send {}"],

  removed_path: ["pub fn f() {}", "fn f() {}", "f(): the path is missing"],
  ambiguous_globs: ["pub struct A;", "mod a { pub struct A; } mod b { pub struct A; } pub use {a::*, b::*};", "A: the path is missing"],
  split_type: ["pub struct A; pub use A as B;", "pub struct A; pub struct B;", "B: is no longer the same struct as app::split_type::A"],
  retyped_in_another_crate: ["pub fn f(_: u8) {}", "pub use other::retyped::*;", "f(): signature changed from `fn(u8)` to `fn(u16)`"],
  return_type: [
    "pub struct A; pub struct B; pub fn f() -> A { A }",
    "pub struct A; pub struct B; pub fn f() -> B { B }",
    "f(): signature changed from `fn() -> A` to `fn() -> B`",
  ],
  constant_type: ["pub const N: u8 = 1;", "pub const N: u16 = 1;", "N(): signature changed from `u8` to `u16`"],
  alias_target: ["pub type A = u8;", "pub type A = u16;", "A: target changed from `u8` to `u16`"],
  field_type: ["pub struct S { pub a: u8 }", "pub struct S { pub a: u16 }", "S: field a changed from `u8` to `u16`"],
  stricter_bound: ["pub fn f<A>(_: A) {}", "pub fn f<A: Send>(_: A) {}", "f(): signature now requires `T0: Send`"],
  lost_const: ["pub const fn f() {}", "pub fn f() {}", "f(): const signature is missing"],
  new_variant: ["pub enum E { A }", "pub enum E { A, #[doc(hidden)] B }", "E: exhaustive match now requires `variant B`"],
  removed_variant: ["#[non_exhaustive] pub enum E { A, B(u8) }", "#[non_exhaustive] pub enum E { B(u8) }", "E: variant A exhaustive pattern is missing", "E: variant A is missing"],
  new_variant_field: ["pub enum E { A(u8) }", "pub enum E { A(u8, u8) }", "E: variant A exhaustive pattern now requires `field 1`"],
  new_field: ["pub struct S {}", "pub struct S { pub a: u8 }", "S: exhaustive pattern now requires `field a`"],
  new_private_field: ["pub struct S {}", "pub struct S { a: u8 }", "S: exhaustive pattern is missing"],
  non_exhaustive: [
    "pub struct S; pub enum E {}",
    "#[non_exhaustive] pub struct S; #[non_exhaustive] pub enum E {}",
    "E: exhaustive match is missing",
    "S: exhaustive pattern is missing",
  ],
  removed_method: ["pub struct S; impl S { pub fn f(&self) {} }", "pub struct S;", "S: S::f is missing"],
  method_of_unnameable_type: [
    "mod a { pub struct Guard; impl Guard { pub fn f() {} } } pub const G: a::Guard = a::Guard;",
    "mod b { pub struct Guard; } pub const G: b::Guard = b::Guard;",
    "a::Guard: Guard::f is missing",
  ],
  removed_derive: ["#[derive(Debug)] pub struct S;", "pub struct S;", "S: impl Debug for S is missing"],
  lost_send: ["pub struct S(u8);", "pub struct S(*const u8);", "S: impl Send for S is missing", "S: impl Sync for S is missing"],
  associated_type: [
    "pub trait T { type A; } impl T for u8 { type A = u8; }",
    "pub trait T { type A; } impl T for u8 { type A = u16; }",
    "T: impl T for u8 changed from `A = u8` to `A = u16`",
  ],
  required_item: ["pub trait T { fn f(&self) {} }", "pub trait T { fn f(&self); }", "T: an implementation now requires `item f`"],
  new_supertrait: ["pub trait T {}", "pub trait T: Send {}", "T: an implementation now requires `supertrait Send`"],
  removed_supertrait: ["pub trait T: Send {}", "pub trait T {}", "T: supertrait Send is missing"],
  lost_dyn: ["pub trait T {}", "pub trait T { fn f() {} }", "T: dyn compatibility is missing"],
  struct_to_alias: [
    "pub struct A { pub a: u8 } pub fn f(_: A) {}",
    "pub struct B { pub a: u16 } pub type A = B; pub fn f(_: B) {}",
    "A: changed from struct to type_alias",
    "A: field a changed from `u8` to `u16`",
  ],
};
const MACROS = ["() => {}; ($a:expr) => {};", "($renamed:expr) => {}; ($a:expr, $b:expr) => {};"];

const folder = mkdtempSync(join(tmpdir(), "rust-api-"));
after(() => rmSync(folder, { recursive: true }));

/** @param {string} program @param {string} name @param {string[]} options */
const compile = (program, name, ...options) =>
  execFileSync(program, [join(folder, `${name}.rs`), "--edition=2024", "--crate-type=lib", "-Awarnings", "--out-dir", folder, ...options]);

/** @param {string} name @param {string} source @param {string[]} options */
function document(name, source, ...options) {
  writeFileSync(join(folder, `${name}.rs`), source);
  compile("tests/compat/rust-api/rustdoc", name, ...options);
  return JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8"));
}

/** @param {0 | 1} version */
const app = (version) =>
  [`#[macro_export] macro_rules! m { ${MACROS[version]} }`, ...Object.entries(CASES).map(([name, sources]) => `pub mod ${name} { ${sources[version]} }`)].join("\n");

const old = released(describe([document("app", app(0))]));
const other = document("other", OTHER);
compile("rustc", "other", "--emit=metadata");
const breaks = compare(old, describe([other, document("app", app(1), `--extern=other=${join(folder, "libother.rmeta")}`)]));

for (const [name, [, , ...expected]] of Object.entries(CASES)) {
  test(`${expected.length ? "breaking" : "compatible"}: ${name.replaceAll("_", " ")}`, () => {
    const prefix = `app::${name}::`;
    assert.deepEqual(breaks.filter((line) => line.startsWith(prefix)), expected.map((line) => prefix + line));
  });
}

test("a macro must keep its rules", () => {
  assert.deepEqual(breaks.filter((line) => !Object.keys(CASES).some((name) => line.startsWith(`app::${name}::`))), ["app::m!: rule () is missing"]);
});

test("a missing crate is one break", () => {
  assert.deepEqual(compare(old, describe([])), ["app: the crate is missing"]);
});

test("an accepted difference needs a reason, and must still occur", () => {
  assert.deepEqual(withoutAccepted(["a", "b", "c"], { a: "A reason.", b: "", d: "A reason." }), ["b", "c", "Remove this unused entry from accepted.mjs: d"]);
});
