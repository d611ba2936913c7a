// @ts-check
// `make serve` and `make dev`, through `scripts/serve`: builds the site a few families at a time, and serves each result.

import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { availableParallelism, constants } from "node:os";
import { parseArgs } from "node:util";
import { siteEngines } from "../../../../scripts/families.mjs";
import { runBuild } from "./build.mjs";
import { Plan } from "./plan.mjs";
import { LiveSite } from "./site.mjs";
import { watchSources } from "./watch.mjs";

/** A family compiles on one core. Smaller batches would leave cores idle, and assemble the site more often. */
const BATCH_SIZE = Math.max(3, availableParallelism());

const { values, positionals: chosen } = parseArgs({
  allowPositionals: true,
  options: { dev: { type: "boolean" }, order: { type: "string" }, port: { type: "string", default: "8080" }, base: { type: "string" } },
});
const all = [...new Set(siteEngines().map(({ family }) => family))];
const first = values.order?.split(" ").filter((family) => all.includes(family)) ?? [];
const plan = new Plan([...new Set(chosen.length ? chosen : [...first, ...all])], BATCH_SIZE, !values.dev);
const kind = values.dev ? "--dev" : "--preview";

const folder = `target/served/${process.pid}`;
const site = new LiveSite(folder);
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"])) process.on(signal, () => process.exit(128 + constants.signals[signal]));

/** @type {string | undefined} */
let url;
/** An edit aborts the current build, or ends the wait for one. */
let nextEdit = new AbortController();

/** @param {import("./plan.mjs").Job} job */
async function publish(job) {
  const isEdit = plan.edits.size > 0;
  plan.finish(job);
  const { built, pending } = plan;
  const isWhole = built.length === all.length;
  const preview = isWhole ? "dist" : "target/partial-page";
  site.publish(values.dev ? "target/dev-page" : preview, { built, pending, isFinal: isWhole && !values.dev }, isEdit);
  url ??= (await site.listen({ port: Number(values.port), base: values.base }, (family) => plan.prefer(family))).url;
  console.log(`\nLamplight is at ${url} (Ctrl-C stops it)`);
  console.log(isWhole ? "Every protocol is ready." : `Ready: ${built.join(", ")}${job.hasOnlyTours ? ", without lessons" : ""}.`);
}

/** @type {(families: string[]) => string[]} */
const named = (families) => (families.length === all.length ? [] : families);

/** The compilation of the next job. If it fails, that job compiles again and reports the error. @type {Promise<unknown>} */
let ahead = Promise.resolve();

/**
 * Assembling a site keeps one core busy, so the next job compiles meanwhile. Resolves to the error, if there is one.
 * @param {import("./plan.mjs").Job} job
 */
async function buildPreview(job) {
  const args = [kind, ...(job.hasOnlyTours ? ["--tours"] : []), ...named(job.families)];
  await ahead;
  const error = await runBuild(["--compile", ...args], nextEdit.signal);
  if (error) return error;
  const next = plan.after(job);
  if (next.length > job.families.length) ahead = runBuild(["--compile", kind, ...named(next)], nextEdit.signal, { isInBackground: true });
  return runBuild(["--assemble", ...args], nextEdit.signal);
}

/**
 * Resolves to whether the job was published.
 * @param {import("./plan.mjs").Job} job
 */
async function build(job) {
  const { families, added, edited } = job;
  if (added.length) console.log(`\n[${families.length}/${plan.built.length + plan.pending.length}] Building ${added.join(", ")}`);
  const args = [kind, ...(edited ? ["--edited", edited] : []), ...named(families)];
  const error = await (values.dev ? runBuild(args, nextEdit.signal) : buildPreview(job));
  if (nextEdit.signal.aborted) return false;
  if (error) {
    site.status.error = error;
    process.exitCode = 1;
    console.error(`\nThe build failed. Fix the error above${values.dev ? ", and it will be retried" : ", and run the command again"}.`);
    if (url) console.error(`${url} still serves the last good build.`);
    return false;
  }
  await publish(job);
  return true;
}

if (values.dev) {
  await watchSources((family) => {
    plan.edits.add(family);
    nextEdit.abort();
  });
}
if (!chosen.length && spawnSync("scripts/build", ["--check", kind]).status === 0) await publish({ families: all, added: all });
for (;;) {
  nextEdit = new AbortController();
  const job = plan.next();
  if (job && (await build(job))) continue;
  if (!values.dev) break;
  if (!nextEdit.signal.aborted) {
    console.log("Watching for edits.");
    await once(nextEdit.signal, "abort");
  }
}
