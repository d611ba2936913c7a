// Uses the declared types as a project does. js-api.test.mjs compiles this file and never runs it.

import { Cluster, LamplightCluster } from "lamplight";
import type * as L from "lamplight";

const names: L.Protocol[] = ["paxos-commit", "zab", "locks", "swim", "queue", "hdfs", "gluster", "balancing", "cache", "monitoring"];
const id: L.ScenarioId = "locks/expiry";
const settings: L.Settings = { nodes: 3, "options.pre_vote": false, "network.jitter": "uniform" };
const file: L.ScenarioFile = { format: 1, protocol: "raft", seed: 7, setup: { nodes: 3 }, interventions: [{ step: 1, act: "heal" }] };
const source: L.CheckedSource<"raft/calm", { nodes: 3 }, unknown> = { scenario: "raft/calm", settings: { nodes: 3 } };
const checkedFile: L.CheckedFile<{ format: 1; protocol: "raft" }> = { format: 1, protocol: "raft" };
const checkedIntervention: L.CheckedIntervention<L.KnownIntervention> = "heal";

const [node, client, event]: [L.NodeId, L.ClientId, L.EventId] = [0, 0, 1];
const unsynced: L.Unsynced = "lost";
const jitter: L.Jitter = "uniform";
const link: L.LinkOptions = { jitter, latency_us_min: 1 };
const disk: L.DiskOptions = { sync_us_max: 1 };
const chaos: L.Chaos = { crash: 1 };
const workload: L.Workload = { keys: 2 };
const interventions: L.KnownIntervention[] = [
  { crash: { node, unsynced } }, { restart: { node } }, { pause: { node } }, { resume: { node } }, { partition: { groups: [[0], [1]] } },
  { cut: { from: { node }, to: { client }, both_ways: true } }, "heal", { command: { client, command: "put a 1" } },
];

const cluster = await Cluster.open({ protocol: names[0], scenario: id, settings });
const element: LamplightCluster = new LamplightCluster();
await Promise.all([cluster.load(source), cluster.load({ file }), element.load(checkedFile)]);
await Promise.all([cluster.intervene(checkedIntervention), cluster.intervene(interventions[0])]);
const facts: L.Facts = await cluster.facts();
const report: L.ScriptReport = await cluster.runScript("protocol raft");
const [expectation] = report.expectations;
const { stage } = cluster.state();
const [row]: L.Row[] = (await cluster.tables())[0].rows;

const attributes: L.LamplightAttributes = {
  protocol: "raft", scenario: id, seed: 7n, nodes: 3, settings, link: "", start: 1, end: "n1 leads", until: null, speed: 2, autoplay: true, loop: "",
  controls: "faults", views: ["stage"], theme: "dark", lang: "zh", loading: "manual", poster: "", caption: "", point: ["n1"], site: "", challenge: "",
};
element.seed = attributes.seed;
element.settings = attributes.settings;
element.views = attributes.views;
element.link = await element.link();
element.scenarioFile = null;
element.addEventListener("ready", ({ detail }) => detail.stage.headline + detail.step);
element.addEventListener("mark", ({ detail }) => detail.kind + detail.time_us);
element.addEventListener("challenge", ({ detail }) => detail.condition);
element.removeEventListener("error", ({ detail }) => detail.message);

export const options = [link, disk, chaos, workload, event];
export const events: (keyof L.LamplightEventMap)[] = ["ready", "play", "pause", "step", "mark", "violation", "intervention", "challenge", "error"];
export const fields: L.Field[] | undefined = (await cluster.node("n1"))?.fields;
export const parts: [L.Cut, L.Quorum, L.TimerArc | null, L.Outline, L.Fate] = [
  stage.cuts[0], stage.quorums[0], stage.parties[0].timer, stage.parties[0].outline, stage.messages[0].fate,
];
export const tape: [L.MarkKind, L.Span] = [(await cluster.tape()).marks[0].kind, (await cluster.tape()).eras[0]];
export const numbers: number[] = [
  facts.n1.term, facts.n1.commit_index, facts.n1.applied, facts.n1.keys, facts.n1.votes.length, facts.c1.answered, facts.cluster.running,
  facts.cluster.lost, report.steps, expectation.line, expectation.step, report.error?.column ?? 0, row.key ?? 0,
];
export const strings: (string | null | undefined)[] = [
  ...(await cluster.notices()), await cluster.address(), facts.n1.role, facts.n1.voted_for, facts.cluster.leader, report.link, report.protocol,
  expectation.text, expectation.message, report.error?.suggestion, report.error?.text, element.scenario, element.seed, element.theme,
];
export const booleans: boolean[] = [facts.n1.up, facts.c1.waiting, facts.cluster.split, facts.cluster.hazard, expectation.holds, element.autoplay];
