// Opens the one piece of work in a student's files.

import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Assignment, Work } from "./assignment.ts";
import { type Content, contentsOf, quotes } from "./contents.ts";
import { linksIn } from "./links.ts";
import { readText, say } from "./text.ts";

const ITEMS_MAX = 100;
/** What archivers, editors and file managers leave behind. */
const CLUTTER = /^(\.|~\$|(__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$)/;

const tooMany = () => new Error(say(`The submission has more than ${ITEMS_MAX} files or links.`, `提交的文件或链接超过 ${ITEMS_MAX} 个。`));

export function entriesOf(folder: string) {
  return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !CLUTTER.test(name)).sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}

/** Leaves out symbolic links, which could point at the teacher's files. */
function filesIn(folder: string, files: string[] = []) {
  for (const entry of entriesOf(folder)) {
    if (entry.isDirectory()) filesIn(join(folder, entry.name), files);
    else if (entry.isFile() && files.push(join(folder, entry.name)) > ITEMS_MAX) throw tooMany();
  }
  return files;
}

function open(assignment: Assignment, content: Content) {
  if ("listing" in content) return assignment.openSource?.(content.listing);
  return "source" in content ? assignment.openSource?.(content.source) : assignment.openRun(content);
}

async function openOnly(assignment: Assignment, contents: Content[]): Promise<Work | undefined> {
  const works = new Map<string, Work>();
  const openedLinks: string[] = [];
  for (const content of contents) {
    // A page may show a shortened copy of a link's target.
    if ("link" in content && openedLinks.some((link) => link.startsWith(content.link))) continue;
    if ("listing" in content && [...works.keys()].some((program) => quotes(content.listing, program))) continue;
    const work = await open(assignment, content);
    if ("link" in content) openedLinks.push(content.link);
    if (work && !works.has(work.identity)) works.set(work.identity, work);
  }
  if (works.size > 1) throw new Error(say(`The submission has ${works.size} different programs or runs. Keep the one to grade.`, `提交中有 ${works.size} 份不同的程序或运行，请只保留要评分的一份。`));
  return [...works.values()][0];
}

/** In a folder, files without any work, such as a report, are ignored. */
export async function openPath(assignment: Assignment, path: string, encoding?: string): Promise<Work> {
  let contents: Content[] = [];
  let problem: unknown;
  for (const file of statSync(path).isDirectory() ? filesIn(path) : [path]) {
    try {
      contents = contents.concat(contentsOf(await readText(file, encoding), file));
    } catch (error) {
      problem ??= error;
    }
    if (contents.length > ITEMS_MAX) throw tooMany();
  }
  const work = await openOnly(assignment, contents);
  if (!work) throw problem ?? new Error(say("Found no saved run or link to a run.", "没有找到保存的运行或运行链接。"));
  return work;
}

/** As in the native command, the last link counts. The text is never opened as a file. */
export async function openLink(assignment: Assignment, text: string): Promise<Work> {
  const link = linksIn(text).at(-1);
  if (!link) throw new Error(say("this is not a link to a run", "这不是运行链接"));
  return assignment.openRun({ link });
}
