// The parts of these libraries that grading uses.

declare module "csv-parse/sync" {
  export function parse(text: string, options: { delimiter: string; quote: string | false; relax_quotes: boolean; relax_column_count: boolean }): string[][];
}

declare module "jschardet" {
  export const chardet: {
    /** The encoding is null if it is none of `includeEncodings`. */
    detect(bytes: Uint8Array, options: { includeEncodings: string[]; maxBytes: number }): { encoding: string | null };
  };
}

declare module "htmlparser2" {
  export class Parser {
    constructor(handler: { onopentag(name: string, attributes: { href?: string }): void; ontext(text: string): void; onclosetag(name: string): void });
    end(html: string): void;
  }
}
