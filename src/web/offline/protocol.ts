// What the site build, the pages and the service worker tell each other.

/** The files of one build of the site. `src/tools/site/offline.mjs` writes it into the service worker. */
export interface Manifest {
  id: string;
  /** By path from the site's folder: the first 16 hex digits of the SHA-256 digest, and the size in bytes. */
  files: Record<string, [digest: string, bytes: number]>;
  /** By protocol: the files of its engine, and the source files that the workbench shows for it. */
  protocols: Record<string, { engine: string[]; source: string[] }>;
}

/** Identifies a page. The site build writes it into the page's head. */
export interface Stamp {
  build: string;
  page: string;
}

export function readStamp(html: string): Stamp | undefined {
  const [, build, page] = /lamplight:([0-9a-f]{16}):([\w./%-]+)/.exec(html) ?? [];
  return build ? { build, page } : undefined;
}

/** What a page has used so far. */
export interface Visit extends Stamp {
  urls: string[];
  protocols: string[];
}

export interface Status {
  /** The size of the whole download. */
  bytes: number;
  /** The files that are not stored yet. Pages come last. */
  missing: { path: string; bytes: number }[];
  /** Whether another build is stored completely. */
  hasOlder: boolean;
}

/** The requests of a page to the service worker. */
export interface Calls {
  /** Stores the page and what it used. Returns false if the worker does not know the page's build. */
  visit(visit: Visit): Promise<boolean>;
  status(argument?: undefined): Promise<Status>;
  save(path: string): Promise<void>;
  /** Retries the activation of a waiting service worker. */
  activate(argument?: undefined): Promise<void>;
}

export type Reply<T> = { value: T } | { error: string };

/** Sent to a page that needs a file which a later deployment has removed or changed. */
export interface Outdated {
  lamplight: "outdated";
  path: string;
}
