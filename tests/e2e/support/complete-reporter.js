// Fails a run of the whole suite if a test was skipped in all of its languages and input methods.

export default class CompleteReporter {
  #hasRun = new Map();

  printsToStdio() {
    return false;
  }

  onTestEnd({ location, title }, { status }) {
    const name = `${location.file}:${location.line} ${title}`;
    this.#hasRun.set(name, this.#hasRun.get(name) || status !== "skipped");
  }

  async onEnd() {
    const skipped = [...this.#hasRun].filter(([, hasRun]) => !hasRun);
    for (const [name] of skipped) console.error(`Never ran: ${name}`);
    return skipped.length ? { status: "failed" } : undefined;
  }
}
