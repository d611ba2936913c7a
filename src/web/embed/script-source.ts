// Recognizes a scenario script (docs/reference/SCRIPTS.md), as `protocol_of` in src/view/scene/script/header.rs does.

/** Match patterns against these. Over a whole script, `^\s*` takes quadratic time in the number of blank lines. */
export const linesOf = (text: string) => text.split(/\r\n?|\n/);

/** The protocol that a script names in its first line; undefined if the text is not a script. */
export function scriptProtocol(text: string): string | undefined {
  // NFKC turns full-width punctuation into ASCII.
  const lines = linesOf(text.normalize("NFKC")).map((line) => line.trim());
  const first = lines.find((line) => line && !/^([#`]|\/\/|format\b)/i.test(line));
  return /^(?:protocol|scenario)[\s:="]+([^\s:="/]+)[^\s:=]*(?:\s+#|$)/i.exec(first?.slice(0, 200) ?? "")?.[1];
}

/** Whether a script has chapters or a what-if strip. */
export const isTour = (script = "") => linesOf(script).some((line) => /^\s*(chapter\s+["“]|whatif\b)/i.test(line));

/** The text between the outermost quotes of a `say`, if the line has one. */
function captionIn(line: string): string[] {
  const say = line.split(/[#"]/, 1)[0].search(/(^|[:：])[ \t]*say\b/i);
  const rest = say < 0 ? "" : line.slice(say);
  const start = rest.search(/["“]/);
  const end = Math.max(rest.lastIndexOf('"'), rest.lastIndexOf("”"));
  return start >= 0 && start < end ? [rest.slice(start + 1, end)] : [];
}

/** The captions of a script's `say` lines, for use before the engine has loaded. */
export function stopTexts(script = ""): string[] {
  const lines = linesOf(script);
  const slots = new Map<string, string>();
  for (const line of lines) {
    // A caption may repeat a slot, so its length is bounded.
    const [, name, value] = /^slot (\w+) *= *(\S{1,200})/.exec(line) ?? [];
    if (name) slots.set(name, value);
  }
  return lines.flatMap(captionIn).map((text) => text.replace(/\{(\w+)\}/g, (whole, name: string) => slots.get(name) ?? whole));
}

/** Separates a sentence of the engine from the line that it starts with. A sentence without one is about line 1. */
export function splitLine(sentence: string): { line: number; text: string } {
  const [prefix = "", line = 1] = /^(?:Line|第) (\d+)[^:：]*[:：] ?/.exec(sentence) ?? [];
  return { line: Number(line), text: sentence.slice(prefix.length) };
}
