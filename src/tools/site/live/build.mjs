// @ts-check
// Runs `scripts/build` so that it can be stopped with every compiler that it has started.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { stripVTControlCharacters } from "node:util";

/** How much of a failed build's output the page shows, in characters. */
const OUTPUT_MAX = 6_000;

/**
 * Copies the output to the terminal. Resolves to the end of it if the build fails or is stopped, and to undefined if it succeeds.
 * @param {string[]} args
 * @param {AbortSignal} signal
 * @param {{ isInBackground?: boolean }} [options] A build in the background prints nothing, and has the lowest priority.
 */
export async function runBuild(args, signal, { isInBackground = false } = {}) {
  const env = { ...(process.stderr.hasColors?.() && { CARGO_TERM_COLOR: "always" }), ...process.env };
  const [command, ...rest] = [...(isInBackground ? ["nice", "-n", "19"] : []), "scripts/build", ...args];
  const child = spawn(command, rest, { env, detached: true, stdio: ["ignore", "pipe", "pipe"] });
  const stop = () => {
    try {
      if (child.pid) process.kill(-child.pid);
    } catch {
      // It has just ended.
    }
  };
  signal.addEventListener("abort", stop);
  process.on("exit", stop);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text) => {
      if (!isInBackground) process.stderr.write(text);
      output = (output + text).slice(-OUTPUT_MAX);
    });
  }
  const [status] = await once(child, "close");
  signal.removeEventListener("abort", stop);
  process.off("exit", stop);
  if (status === 0) return undefined;
  return stripVTControlCharacters(output).replace(/^ +Compiling .*\n/gm, "").trim() || "scripts/build failed without a message.";
}
