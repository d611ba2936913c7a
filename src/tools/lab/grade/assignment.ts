// What labs and challenges have in common for grading.

export const EXIT_STATUS = { passed: 0, solved: 0, failed: 1, inconclusive: 1, "not solved": 1, "replays differently": 1, missing: 1, unreadable: 2 };

export interface Mark {
  verdict: keyof typeof EXIT_STATUS;
  reason: string;
  /** For a lab: each check's status, id and details. */
  checks?: string[][];
  /** Likely mistakes, which do not change the verdict. */
  warnings?: string[];
}

export type Run = { link: string } | { file: string };

/** A program or a run that has been read. */
export interface Work {
  /** Equal for two copies of the same work. */
  identity: string;
  mark(): Promise<Mark>;
}

/** Both methods throw if the work is unreadable. */
export interface Assignment {
  openRun(run: Run): Promise<Work>;
  /** Only a lab accepts source code. */
  openSource?(source: string): Work;
}

export const markOf = (work: Promise<Work>): Promise<Mark> => work.then((it) => it.mark()).catch((error: Error) => ({ verdict: "unreadable", reason: error.message }));
