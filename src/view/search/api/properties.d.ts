// The JSON that a `Checker` takes and returns for properties, client histories and distributions.
// Steps count from 1, so step n ends at cursor n. Times are virtual, in µs. All sentences are in the requested language.
// A method throws an Error with a sentence when its request is invalid.

export interface RunRequest {
    /** A link, a scenario name or the text of a scenario file. */
    source: string;
    /** A language tag, such as "en" or "zh-Hans". */
    lang?: string;
}

export interface PropertiesRequest extends RunRequest {
    /** Check up to this step, not the source's own cursor. With the same source, a later step continues from the last. */
    cursor?: number;
}

export type PropertyStatus =
    /** Safety: no violation up to the cursor. Liveness: nothing is pending at the cursor. */
    | "holding"
    /** See `step`. If the options never guaranteed the property, `not_guaranteed` is set too. */
    | "violated"
    /** No violation so far, but the options allow one: see `not_guaranteed`. */
    | "not_guaranteed"
    /** Liveness only: something has not happened yet. A finite run cannot show that it never will. */
    | "pending"
    /** The check reached its work limit. */
    | "undecided";

export interface PropertyReport {
    /** The standard name, such as "Election Safety". */
    name: string;
    kind: "safety" | "liveness";
    /** What the property says, in one sentence. */
    statement: string;
    status: PropertyStatus;
    /** The status for a reader, such as "Violated at step 412". */
    status_text: string;
    /** The step of the first violation. */
    step: number | null;
    /** What was violated, or what is pending. It may have several lines. */
    explanation: string | null;
    /** Why these options do not guarantee the property. */
    not_guaranteed: string | null;
}

export interface Moment {
    step: number;
    time_us: number;
}

export interface ClientOperation {
    /** "c1". */
    client: string;
    /** The command as a user would type it. */
    text: string;
    /** When the client first sent it. */
    start: Moment;
    /** When the final response arrived; null while the client waits. */
    end: Moment | null;
    /** The response; null while the client waits. */
    outcome: string | null;
    /** Its place in one valid linearization: at or after `start`, and at or before `end`. `order` counts from 1. */
    point: (Moment & { order: number }) | null;
    /** Set if the operation is part of an anomaly. `allowed` says that these options permit it. */
    anomaly: { allowed: boolean; text: string } | null;
}

export interface ClientHistory {
    /** The names of all clients, one row each. */
    clients: string[];
    /** At most 200 operations by start: those up to the first anomaly that is not allowed, or else the latest. */
    operations: ClientOperation[];
    /** How many operations the run has. */
    total: number;
    /** A caption: what the points mean, or why there are none, and which operations are left out. */
    note: string;
}

export interface Properties {
    /** The last step that was checked, and its time: the cursor, unless `note` says otherwise. */
    checked: Moment;
    /** Set if a limit cut the check short, or if the run has broken rules or a hazard. */
    note: string | null;
    properties: PropertyReport[];
    history: ClientHistory;
}

export type SettingValue = number | boolean | string;

export interface DistributionForm {
    /** What can be varied, with the run's values. `path` is "nodes" or "options.heartbeat_us", for example. */
    settings: { path: string; label: string; value: SettingValue }[];
    /** A measure to start from. */
    until: string;
    from: string | null;
}

export interface DistributionRequest extends RunRequest {
    /** The condition whose first moment is measured. */
    until: string;
    /** Start the clock when this condition first holds, not at time 0. */
    from?: string | null;
    /** One to four sides. Each is the source's setup and script, without manual interventions, with these settings changed. */
    sides: { label?: string; changes: Record<string, SettingValue> }[];
    /** Seeds 1 to `seeds` run on each side. Default 1,000, at most 100,000. */
    seeds?: number;
    /** A run is censored this long after its clock starts. Default 10 s. */
    limit_us?: number;
}

export interface DistributionSide {
    label: string;
    /** Finished runs: `observed + censored + not_started`. */
    runs: number;
    /** Runs in which `until` held. */
    observed: number;
    /** Runs that ended at a limit before `until` held. They count in the quantiles and in the CDF. */
    censored: number;
    /** Runs in which `from` never held. They have no measurement. */
    not_started: number;
    /** For 0 (minimum), 25, 50, 75, 90, 99 and 100 percent. If censoring hides one, `time_us` is null and `text` reads "≥ 10.000 s". */
    quantiles: { percent: number; time_us: number | null; text: string; seed: number | null }[];
}

export interface DistributionProgress {
    done: boolean;
    /** Finished runs of both sides, and how many there will be. */
    runs: number;
    total: number;
}

/** Valid at any time: it covers the runs that have finished. */
export interface Distribution extends DistributionProgress {
    /** What was measured, as a sentence. */
    title: string;
    sides: DistributionSide[];
    /** A standalone SVG document with both CDFs, 340 px wide and scalable. It has its own background, light or dark by `prefers-color-scheme`. */
    svg: string;
    /** One row for each run. */
    csv: string;
}

/** Methods of `Checker`. Arguments and results are JSON text of the named types. */
export interface PropertyMethods {
    /** `PropertiesRequest` to `Properties`. It checks at most 200,000 steps and 5,000 client operations. */
    properties(request: string): string;
    /** `RunRequest` to `DistributionForm`. */
    distributionForm(request: string): string;
    /** Takes a `DistributionRequest`, and replaces any earlier distribution. */
    startDistribution(request: string): void;
    /** Finishes whole runs, of at most 100,000 steps each, until it has simulated `steps` steps. Returns `DistributionProgress`. */
    advanceDistribution(steps: number): string;
    /** Returns `Distribution`. */
    distribution(): string;
}
