// The part of resvg that images.ts uses.

declare module "@resvg/resvg-wasm" {
  export function initWasm(module: Uint8Array): Promise<void>;
  export class Resvg {
    constructor(svg: string, options: object);
    render(): { asPng(): Uint8Array };
  }
}
