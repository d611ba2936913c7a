// A script as a figure in an author's own page. The markup names no host, because this site may be on the author's laptop.

/** Where docs/guides/YOUR_PROTOCOL.md has authors put their own engine, relative to their page. */
export const ENGINE_FOLDER = "engine/";

const escape = (text: string) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

/** Only the element can name an engine. It has no blank line, which would end an HTML block in Markdown. */
export function withOwnEngine(script: string) {
  const start = `<lamplight-cluster engine="${ENGINE_FOLDER}"`;
  // The content of a `<script>` has no escapes.
  if (/<\/?script/i.test(script)) return `${start} src="data:text/plain;charset=utf-8,${encodeURIComponent(script)}">\n</lamplight-cluster>\n`;
  return `${start}>\n<script type="text/lamplight">\n${script.replace(/\n\s*\n/g, "\n")}\n</script>\n</lamplight-cluster>\n`;
}

/** The fence is longer than any run of backticks in the script. */
export function asMarkdown(script: string) {
  const longest = [...script.matchAll(/`+/g)].reduce((most, [run]) => Math.max(most, run.length), 2);
  const fence = "`".repeat(longest + 1);
  return `${fence}lamplight\n${script}\n${fence}\n`;
}

/** The element's code turns the code block into a figure. */
export const asHtml = (script: string) => `<pre><code class="language-lamplight">${escape(script)}\n</code></pre>\n`;
