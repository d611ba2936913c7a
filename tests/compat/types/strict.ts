// Compiled by types.test.mjs. Each line between the two markers must be refused, and no other.

import { Cluster, type KnownIntervention, type ScenarioFile, type ScenarioId, type Settings } from "lamplight";

const cluster = await Cluster.open({ protocol: "paxos", scenario: "calm" });
const element = document.createElement("lamplight-cluster");
const facts = await cluster.facts();

// WRONG
await cluster.intervene("hael");
await cluster.intervene({ crash: { node: 0, unsynced: "gone" } });
await cluster.intervene({ crash: { node: 0, nod: 1 } });
await cluster.intervene({ crash: { node: 0 }, restrat: { node: 0 } });
await cluster.intervene({ partition: { groups: [0, 1] } });
await cluster.intervene({ cut: { from: 0, to: 1, both_ways: true } });
await cluster.load({ scenario: "paxos/clam" });
await cluster.load({ protocol: "paxos", scenario: "clam" });
await cluster.load({ settings: { nodes: "three" } });
await cluster.load({ settings: { nodes: 3, "options.write_qourum": 2 } });
await cluster.load({ settings: { "network.jitter": "wild" } });
await cluster.load({ file: { format: 1, protocol: "rafd" } });
await cluster.load({ file: { format: 1, protocol: "raft", setup: { ndoes: 3 } } });
await cluster.load({ file: { format: 1, protocol: "raft", setup: { options: { write_quorum: 2 } } } });
await cluster.load({ file: { format: 1, protocol: "raft", interventions: [{ step: 1, act: "heal" }, { step: 2, act: { crsh: {} } }] } });
await cluster.until(50);
await cluster.node("leader");
await element.intervene({ crsh: { node: 0 } });
await element.load("raft/clam");
await element.load({ nonsense: 1 });
element.controls = "all";
element.link = 3;
element.addEventListener("step", (event) => event.detail.message);
element.addEventListener("error", (event) => event.detail.step + 1);
console.log(facts.n1.role === "king");
console.log(facts.n1.voted_for.length);
console.log(facts.n1.log_end + 1);
// RIGHT

export const id: ScenarioId = "raft/calm";
export const settings: Settings = { nodes: 3, "options.pre_vote": false };
export const file: ScenarioFile = { format: 1, protocol: "raft", setup: { nodes: 3, options: { pre_vote: false } } };
export const intervention: KnownIntervention = { crash: { node: 0 } };
await cluster.load({ scenario: id, settings });
await cluster.load({ file });
await cluster.intervene(intervention);
await cluster.node("n3");
export const numbers: number[] = [facts.n1.commit_index, facts.c1.answered, facts.cluster.running, facts.n1.votes.length];

element.link = await element.link();
element.settings = settings;
element.seed = 7n;
element.views = ["stage", "table:1"];
element.scenario = null;
element.autoplay = !element.loop;
export const texts: (string | undefined)[] = [element.seed, element.scenario, element.theme];
element.addEventListener("ready", ({ detail }) => detail.stage.headline + detail.step);
element.addEventListener("mark", ({ detail }) => detail.kind === "crash");
element.removeEventListener("violation", ({ detail }) => detail.time_us);
await Cluster.open({ engine: new URL("https://example.com/engine/"), scenario: "register/missed-write", settings: { "options.batch": 2 } });
