// The part of gifenc that we use. The package has no types.

declare module "gifenc" {
  export type Palette = number[][];
  export function quantize(rgba: Uint8Array, colorsMax: number): Palette;
  export function nearestColorIndex(palette: Palette, color: number[]): number;
  export function GIFEncoder(): {
    writeFrame(indices: Uint8Array, width: number, height: number, options: { palette?: Palette; delay: number; transparent: boolean; dispose: number }): void;
    finish(): void;
    bytesView(): Uint8Array<ArrayBuffer>;
  };
}
