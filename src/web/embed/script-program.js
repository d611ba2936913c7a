// @ts-check

/**
 * A lab's script with this program.
 * @param {string} script
 * @param {string} program
 */
export function scriptWithProgram(script, program) {
  // The escapes hide `#` and quotes from the script's parser.
  const escaped = program.replace(/\W/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
  return script.replace(/^[\t\p{Zs}\ufeff]*(protocol|scenario)\b.*/imu, (line) => `${line}\nset options.program = ["${escaped}"]`);
}
