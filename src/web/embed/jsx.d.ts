// `<lamplight-cluster>` in the JSX of React 18, React 19 and Preact. Nothing is imported from them, and the compiler ignores the
// augmentation of a module that is not installed.

/* eslint-disable @typescript-eslint/ban-ts-comment, @typescript-eslint/no-empty-object-type --
   The lines below @ts-ignore fail only where the framework's types are missing. `extends` lets a project declare the element itself. */

import type { LamplightAttributes, LamplightCluster, LamplightEventMap } from "./lamplight.js";

/** What a framework accepts if it sets properties and listens for custom events. */
type Props = LamplightAttributes & { scenarioFile?: object | string | null | undefined } & {
  [Name in keyof LamplightEventMap as `on${Name}`]?: ((event: LamplightEventMap[Name]) => void) | undefined;
};

/** React 18 writes every prop to an attribute as text. `autoplay={false}` would turn the flag on. */
type TextProps = { [Name in keyof LamplightAttributes]: Exclude<LamplightAttributes[Name], false | Unprintable<LamplightAttributes[Name]>> };
type Unprintable<Value> = Value extends string ? never : Extract<Value, object>;

type WithHost<Host, Own> = Omit<Host, keyof Own> & Own;

// @ts-ignore
declare module "react" {
  // React 19 removed `refs`.
  // @ts-ignore
  type LamplightProps = ("refs" extends keyof Component ? TextProps : Props) & { class?: string | undefined };
  interface LamplightElements {
    // @ts-ignore
    "lamplight-cluster": WithHost<DetailedHTMLProps<HTMLAttributes<LamplightCluster>, LamplightCluster>, LamplightProps>;
  }
  namespace JSX {
    interface IntrinsicElements extends LamplightElements {}
  }
}

// @ts-ignore
declare module "preact" {
  interface LamplightElements {
    // Preact's `HTMLAttributes` has moved between versions.
    // @ts-ignore
    "lamplight-cluster": WithHost<JSX.IntrinsicElements["div"], Props & { ref?: Ref<LamplightCluster> | undefined }>;
  }
  namespace JSX {
    interface IntrinsicElements extends LamplightElements {}
  }
}
