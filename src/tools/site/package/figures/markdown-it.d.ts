// The part of markdown-it that find-markdown.ts and find-html.ts use.

declare module "markdown-it" {
  export default function markdownIt(options?: { html: boolean }): {
    parse(text: string, env: object): { type: string; info: string; content: string; map: [number, number] | null }[];
    utils: { unescapeAll(text: string): string };
  };
}
