// @ts-check
// ESLint for every script file that exempt.txt does not list. Patterns are relative to the repository root.

import { readFileSync } from "node:fs";
import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

const exempt = readFileSync(new URL("exempt.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line && !line.startsWith("#"));

/**
 * tsc checks only the JavaScript files that opt in, so that new code can import exempt files. This rule makes new source opt in.
 * @type {import("eslint").Rule.RuleModule}
 */
const requireTsCheck = {
  meta: { messages: { missing: "Start this file with `// @ts-check`, or write it in TypeScript." } },
  create: (context) => ({
    Program(node) {
      if (!/^(#!.*\n)?\/\/ @ts-check\n/.test(context.sourceCode.text)) context.report({ node, messageId: "missing" });
    },
  }),
};

export default defineConfig(
  globalIgnores([".tools/", "dist/", "target/", "tests/e2e/output/", "tests/field/", ...exempt]),
  js.configs.recommended,
  { files: ["**/*.{ts,mts}"], extends: [typescript.configs.strict] },
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" } },
  { files: ["src/**", "static/**", "tests/**"], ignores: ["src/tools/site/**"], languageOptions: { globals: globals.browser } },
  { files: ["benches/**", "scripts/**", "src/tools/site/**", "tests/**"], languageOptions: { globals: globals.nodeBuiltin } },
  {
    files: ["{benches,src,static,scripts}/**/*.{js,mjs}"],
    plugins: { lamplight: { rules: { "require-ts-check": requireTsCheck } } },
    rules: { "lamplight/require-ts-check": "error" },
  },
  // Learners' programs, which get `node` from the lab.
  { files: ["tests/compat/stored/*/labs/*.js"], languageOptions: { globals: { node: "readonly" } } },
  {
    files: ["tests/**"],
    rules: { "no-restricted-properties": ["error", { property: "waitForTimeout", message: "Wait for a state, not for a time." }] },
  },
);
