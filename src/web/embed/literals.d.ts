// Parameter types that refuse a wrong literal but accept a wide type, such as `string` or `Record<string, number>`, whose value is
// known only at run time. Each is the wide type if the argument may be valid, and otherwise the strict type, so that the compiler's
// message names the mistake.

import type { ScenarioId } from "./scenarios.js";

/** Whether a type stands for many strings, as `string` and `raft/${string}` do. */
type IsPattern<Text extends PropertyKey> = Record<never, never> extends Record<Text, true> ? true : false;

/** `true` is in the result if a value of the type `Given` may be a `Strict`. */
type Fits<Given, Strict> = unknown extends Given
  ? true
  : Given extends string
    ? FitsText<Given, Strict>
    : Given extends readonly (infer Item)[]
      ? FitsItems<Item, Strict>
      : Given extends object
        ? FitsFields<Given, Strict>
        : Given extends undefined | Strict
          ? true
          : Strict extends Given
            ? true
            : false;

type FitsText<Given extends string, Strict> = Strict extends string ? (Given extends Strict ? true : IsPattern<Given>) : false;

type FitsItems<Item, Strict> = Strict extends readonly (infer Expected)[]
  ? false extends (Item extends unknown ? MayFit<Item, Expected> : never)
    ? false
    : true
  : false;

type FitsFields<Given, Strict> = Strict extends readonly unknown[]
  ? false
  : Strict extends object
    ? IsWide<Given> extends true
      ? true
      : [WrongKeys<Given, Strict> | Exclude<RequiredKeys<Strict>, keyof Given>] extends [never]
        ? true
        : false
    : false;

/** Whether an object type leaves its keys open. `object` does; the literal `{}` does not. */
type IsWide<Given> = string extends keyof Given ? true : [keyof Given] extends [never] ? (Given extends Record<string, never> ? false : true) : false;

type RequiredKeys<Fields> = keyof { [Key in keyof Fields as Record<never, never> extends Pick<Fields, Key> ? never : Key]: true };

type WrongKeys<Given, Strict> = keyof { [Key in keyof Given as FitsField<Key, Given[Key], Strict> extends true ? never : Key]: true };

type FitsField<Key extends PropertyKey, Value, Strict> = [Value] extends [undefined]
  ? true
  : Key extends keyof Strict
    ? MayFit<Exclude<Value, undefined>, Strict[Key]>
    : IsPattern<Key>;

type MayFit<Given, Strict> = true extends Fits<Given, Strict> ? true : false;

/**
 * An object that is checked against `Strict`. `Given` is inferred through the mapped type, which resolves a caller's own type
 * parameter to its constraint. A conditional type on that parameter could not be evaluated. From a string it infers the methods of `String`.
 */
export type Checked<Given, Strict, Wide> = "charAt" extends keyof Given
  ? Wide
  : MayFit<Given, Strict> extends true
    ? Wide | (Strict & { [Key in keyof Given]: Given[Key] })
    : Strict;

type ShortName<Id> = Id extends `${string}/${infer Name}` ? Name : never;

type Aliases = {
  "2pc": "two-phase-commit";
  "3pc": "three-phase-commit";
  dynamo: "consistent-hashing";
  glusterfs: "gluster";
  kafka: "queue";
  zk: "zab";
  zookeeper: "zab";
};

/** Another name for a protocol, such as "kafka" for "queue". */
export type ProtocolAlias = keyof Aliases;

type AliasedId = { [Alias in ProtocolAlias]: `${Alias}/${ShortName<Extract<ScenarioId, `${Aliases[Alias]}/${string}`>>}` }[ProtocolAlias];

/** The texts that open a run: a name, a protocol's first scenario, an address, a link and a scenario file. */
type Openable = ScenarioId | AliasedId | ShortName<ScenarioId> | `${string}${"#" | "?" | "=" | "%" | "{"}${string}` | `${string}/`;

/** A scenario's name. `Name` is inferred through the template, so it is `never` for anything but a literal. */
export type CheckedScenario<Name extends string> = [Name] extends [never] ? string : MayFit<Name, Openable> extends true ? `${Name}` : ScenarioId;
