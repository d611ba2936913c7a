// Migrates the scripts of the editor's first links and drafts, as `with_first_format` in format.rs does for a run's link.

/** A script from the time when a missing `format` line meant format 1, with that line. */
export function withFirstFormat(script: string): string {
  const hasFormat = script.split(/[\r\n]/).some((line) => /^format/i.test(line.trimStart()));
  return hasFormat ? script : `format 1\n${script.replace(/^\ufeff/, "")}`;
}
