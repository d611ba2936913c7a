// `grade --class`: grades a spreadsheet or a folder, and prints CSV as `src/tools/cli/grade/class.rs` does.

import { lstatSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Assignment, EXIT_STATUS, type Mark, markOf } from "./assignment.ts";
import { entriesOf, openLink, openPath } from "./hand-in.ts";
import { type Sheet, csvLine, readSheet } from "./sheet.ts";
import { oneLine, readText, say } from "./text.ts";

export interface ClassOptions {
  links?: string;
  encoding?: string;
  json?: boolean;
}

interface Class extends Sheet {
  mark(cell: string): Promise<Mark>;
}

async function ofSheet(assignment: Assignment, path: string, { links, encoding }: ClassOptions): Promise<Class> {
  const missing: Mark = { verdict: "missing", reason: say("no link was submitted", "未提交链接") };
  return { ...readSheet(await readText(path, encoding), links), mark: async (cell) => (cell.trim() ? markOf(openLink(assignment, cell)) : missing) };
}

async function ofFolder(assignment: Assignment, folder: string, { links, encoding }: ClassOptions): Promise<Class> {
  if (links !== undefined) throw new Error(say("--links is only for a spreadsheet.", "--links 仅适用于表格。"));
  const rows = entriesOf(folder).map(({ name }) => [name]);
  if (!rows.length) throw new Error(say("The folder is empty.", "文件夹是空的。"));
  async function open(path: string) {
    const entry = lstatSync(path);
    if (!entry.isFile() && !entry.isDirectory()) throw new Error(say("This is a symbolic link or a special file.", "这是符号链接或特殊文件。"));
    if (entry.isFile() || entriesOf(path).length) return openPath(assignment, path, encoding);
    return { identity: "", mark: async (): Promise<Mark> => ({ verdict: "missing", reason: say("no file was submitted", "未提交文件") }) };
  }
  return { rows: [["submission"], ...rows], width: 1, header: 0, links: 0, mark: (name) => markOf(open(join(folder, name))) };
}

/** Returns the exit status. */
export async function gradeClass(assignment: Assignment, path: string, options: ClassOptions): Promise<number> {
  const read = path !== "-" && statSync(path, { throwIfNoEntry: false })?.isDirectory() ? ofFolder : ofSheet;
  const { rows, width, header, links, mark } = await read(assignment, path, options).catch((error: Error) => Promise.reject(new Error(`${path}: ${error.message}`)));
  // Excel needs the byte order mark to read UTF-8.
  if (!options.json) process.stdout.write("\ufeff");
  const results = [];
  let [status, unreadable] = [0, 0];
  for (const [at, row] of rows.entries()) {
    const cells = Array.from({ length: width }, (_, column) => row[column] ?? "");
    let added = at === header ? ["verdict", "reason"] : ["", ""];
    if (at > header) {
      const { verdict, reason, warnings = [] } = await mark(cells[links]);
      const notes = oneLine([reason, ...warnings.map((text) => say(`Warning: ${text}`, `警告：${text}`))].join(" "));
      added = [verdict, notes];
      results.push({ cells, verdict, reason: notes });
      status = Math.max(status, EXIT_STATUS[verdict]);
      if (verdict === "unreadable") unreadable += 1;
    }
    if (!options.json) console.log(csvLine([...cells, ...added]));
  }
  if (options.json) console.log(JSON.stringify(results, null, 2));
  const count = rows.length - header - 1;
  if (unreadable) console.error(say(`${unreadable} of ${count} submissions could not be read.`, `${count} 份提交中有 ${unreadable} 份无法读取。`));
  return status;
}
