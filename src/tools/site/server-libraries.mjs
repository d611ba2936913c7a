// @ts-check
// The libraries of `serve.mjs`, from the checkout's tools. The npm package replaces this file with a bundle of them.

import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const ENV_SCRIPT = fileURLToPath(new URL("../../../scripts/env.sh", import.meta.url));
// A single benchmark or test runs without the scripts that set the variable.
const folder = process.env.NODE_TOOLS_DIR ?? execFileSync("bash", ["-c", 'source "$0" && printf %s "$NODE_TOOLS_DIR"', ENV_SCRIPT], { encoding: "utf8" });
const tools = createRequire(join(folder, "package.json"));

export const send = tools("send");
export const { contentType } = tools("mime-types");
