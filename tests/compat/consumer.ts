// Uses every type that release 0.1.0 declared. js-api.test.mjs compiles this file and never runs it.

import { Cluster, EngineFault, protocols } from "lamplight";
import type * as L from "lamplight";

const names: L.Protocol[] = ["raft", "paxos", "multi-paxos", "two-phase-commit", "three-phase-commit", "consistent-hashing", ...protocols()];
const source: L.Source = { protocol: names[0], scenario: "", link: "", file: {}, seed: 7n, settings: { nodes: 3 }, lang: "zh", carrier: "thread" };
const tones: L.Tone[] = ["plain", "member", "contender", "leader", "good", "bad", "absent", { era: 1 }, { owner: 0 }];
const [from, to]: L.Address[] = [{ node: 0 }, { client: 0 }];
const interventions: L.Intervention[] = [
  { crash: { node: 0 } }, { restart: { node: 0 } }, { pause: { node: 0 } }, { resume: { node: 0 } }, { partition: { groups: [[0], [1]] } },
  { cut: { from, to, both_ways: true } }, "heal", { any_other: {} },
];

const cluster: Cluster = await Cluster.open(source);
const element: L.LamplightCluster = document.createElement("lamplight-cluster");
const state: L.State = element.state() ?? cluster.state();
const place: L.Place = state.place;
const stage: L.Stage = state.stage;
const party: L.Party = stage.parties[0];
const message: L.Message = stage.messages[0];
const tape: L.Tape = await cluster.tape();
const mark: L.Mark = tape.marks[0];
const [table]: L.Table[] = await cluster.tables();
const cell: L.Cell = party.badge ?? table.rows[0].cells[0] ?? { text: "", tone: tones[0], settled: true, changed: false, hint: "" };
const sentence: L.Sentence = state.sentence ?? { step: 0, time_us: 0, address: null, text: "", source: null, intervention: false };
const inspection: L.Inspection = (await cluster.node(0)) ?? { title: "", fields: [{ key: "", name: "", value: "", before: null, hint: "" }] };

export const protocol: L.Protocol = place.protocol;
export const fact: L.Fact = (await cluster.facts()).n1.up;
export const reached: L.ChallengeReached = { condition: element.challenge ?? "", step: 1 };
export const fault: Error = new EngineFault();
export const timer: { set_us: number; due_us: number } | null = party.timer;
export const addresses: (L.Address | null)[] = [party.address, message.from, message.to, mark.address, sentence.address, stage.quorums[0].asked_by];
export const unsubscribe: () => void = cluster.subscribe((next: L.State) => next.place.step);
export const numbers: number[] = [
  place.nodes, place.clients, place.step, place.recorded, place.now_us, place.recorded_us, party.x, party.y, message.id, message.sent_us,
  message.due_us, stage.now_us, mark.step, mark.time_us, sentence.time_us, tape.eras.length, tape.leaders.length,
  await cluster.step(), await cluster.back(2), await cluster.seek(3), await cluster.intervene(interventions[0]),
  (await cluster.milestone(false)) ?? (await cluster.until("n1 leads", 10)) ?? (await element.comesTrue("n1 leads", 10)) ?? 0,
  await element.step(), await element.back(), await element.seek("n1 leads"), await element.reset(), await element.intervene("heal"),
];
export const strings: string[] = [
  place.scenario, place.seed, stage.headline, party.name, party.role, party.figure, party.description, party.tail[0].text, message.kind,
  message.letter, message.description, cell.hint, table.title, table.note, table.columns[0], inspection.fields[0].key, cluster.lang,
  await cluster.circle(), await cluster.link(), await cluster.file(), await cluster.digest(), await cluster.exportSvg(),
  await cluster.exportDiagram(0, 1), await cluster.exportText("mermaid", { from: 1, to: 2 }), await element.link(), await element.exportSvg(),
];
export const booleans: boolean[] = [
  party.up, party.paused, party.is_locked, party.unsynced, party.outline === "card", message.answer, message.fate === "lost", mark.kind === "violation",
  stage.cuts[0].both_ways, stage.quorums[0].is_complete, table.rows[0].faint, cluster.carrier === "worker", await cluster.holds("n1 leads"),
];
element.scenarioFile = {};
await Promise.all([cluster.load(source), cluster.reset(), cluster.speak("en"), element.ready(), element.play(), element.pause(), element.load({})]);
cluster.close();
