/** What wasm-bindgen generates for `bin/engine-lab.rs`. */
declare module "lamplight:lab-bindings" {
  export default function init(options: { module_or_path: WebAssembly.Module }): Promise<unknown>;
  export function install(interpreter: object): void;
  export function grade(call: string, lang: string): string;
  export class Engine {
    open(link: string): void;
    seek(step: number): unknown;
    link(): string;
    free(): void;
  }
}
