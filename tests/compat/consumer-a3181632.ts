// Uses the types that release a3181632 added. js-api.test.mjs compiles this file and never runs it.

import { Cluster, LamplightCluster } from "lamplight";
import type * as L from "lamplight";

const settings: L.Settings = { "options.hold_safe_point": true, "options.probe_destination": false };
const file: L.ScenarioFile = { format: 2, protocol: "transactions", setup: { options: { hold_safe_point: false, probe_destination: true } } };
const cluster = await Cluster.open({ scenario: "transactions/move", settings });
await cluster.load({ file });
await cluster.load({ file: { format: 2, protocol: "zab" } });
export const ended: number | undefined = (await cluster.facts()).c1?.ended;

const { hints = [], stops = [] } = await cluster.runScript('protocol raft\nsay "A caption."');
const { verdicts, hazards = [] } = await cluster.verdicts();
const story = await cluster.story();
export const highlighted: L.Address[] = stops.flatMap((stop) => stop.highlighted);
export const ruleKind: "guarantee" | "model" | undefined = verdicts[0].rule?.kind;
export const strings: (string | undefined)[] = [...hints, stops[0].text, stops[0].parts?.shown[0], stops[0].parts?.reserved[0], hazards[0].text, verdicts[0].rule?.name, story?.cause];
export const numbers: (number | undefined)[] = [stops[0].line, stops[0].step, hazards[0].step, story?.start_step];

const element = new LamplightCluster();
const attributes: L.LamplightAttributes = { src: "story.lamp", views: ["stage", "history"] };
element.src = attributes.src;
element.addEventListener("stop", ({ detail }): number => detail.index + detail.count + detail.step);
export const src: string | undefined = element.src;
export const steps: number[] = [await element.next(), await element.previous()];
export const stop: L.StopPosition | undefined = element.stop;
