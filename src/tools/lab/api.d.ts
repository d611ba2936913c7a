// The globals of a lab program (docs/guides/LABS.md). The reference solutions are checked against them.

/* eslint-disable @typescript-eslint/no-explicit-any -- a program chooses the shape of its own JSON */

/** JSON with a `type`, as in Maelstrom. */
export type Body = { type: string } & Record<string, any>;

export interface Message {
  src: string;
  dest: string;
  body: Body;
}

/** How a program is drawn. It is read once, at the start, and must be the same on every node. */
export interface Figure {
  /** Draws each node as a card with these fields inside, and each client as a card of its own. */
  cards?: Record<string, "number" | "tiles" | "tally" | "channels">;
  /** What a field means. The headline above the cards compares it with what really happened. */
  about?:
    | { kind: "detector" | "counter" | "replicas"; field: string }
    | { kind: "decision" }
    | { kind: "store"; field: string; initial?: unknown }
    | { kind: "snapshot"; field: string; caught?: string; total: number };
  /** Draws a line for each node, with its messages and the `LabEvent`s of the shown list `events`. */
  spacetime?: {
    /** How much time one page of the picture covers. The default is 200. */
    ms?: number;
    /** A snapshot's cut passes through the step in which this shown field becomes a whole number. */
    cut?: string;
  };
  /** Between cards or lines, a message shows the first of these fields that its body has. */
  carries?: string[];
  /** By value, field or message type. */
  colors?: Record<string, "blue" | "green" | "plum" | "amber">;
  /** The words for a value, field, key, role, client or message type. */
  labels?: Record<string, { en?: string; zh?: string }>;
}

/** It is drawn at the step that appends it to `events`. */
export interface LabEvent {
  /** One or two characters. The reader can pick a named event, to see its past and its future. */
  name?: string;
  text?: string;
  /** A whole number, or a vector of up to nine. */
  stamp?: number | number[];
  /** Dashed, or crossed out. */
  status?: "waiting" | "discarded";
  /** Shown until the next event. */
  note?: string;
  /** The title of a period that starts here. */
  phase?: string;
}

export interface LabNode {
  readonly id: string;
  readonly ids: string[];
  readonly peers: string[];
  readonly records: any[];
  on(type: string, handler: (message: Message) => unknown): void;
  send(dest: string, body: Body): void;
  reply(request: Message, body: Body): void;
  rpc(dest: string, body: Body, timeoutMs?: number): Promise<Body | null>;
  sleep(ms: number): Promise<void>;
  append(record: unknown): void;
  rewrite(records: unknown[]): void;
  sync(): Promise<void>;
  show(view: () => object, figure?: Figure): void;
}

export const node: LabNode;
export function setTimeout(callback: () => unknown, ms: number): number;
export function setInterval(callback: () => unknown, ms: number): number;
export function clearTimeout(id: number | undefined): void;
export function clearInterval(id: number | undefined): void;
