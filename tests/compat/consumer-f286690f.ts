// Uses the types that release f286690f added. js-api.test.mjs compiles this file and never runs it.

import { Cluster, LamplightCluster } from "lamplight";
import type * as L from "lamplight";

const aliases: L.Source["protocol"][] = ["2pc", "3pc", "dynamo", "glusterfs", "kafka", "zk", "zookeeper"];
const engine: L.EngineAddress = new URL("engine/", location.href);
const source: L.Source = { protocol: "kafka", engine };
const checked: L.CheckedSource<"missed-write", unknown, unknown, string> = { engine: "engine/", scenario: "missed-write" };
const id: L.ScenarioId = "transactions/write-skew";
const settings: L.Settings = { "options.isolation": "serializable", "options.shards": 3, "options.blocking_locks": true };
const file: L.ScenarioFile = { format: 1, protocol: "transactions", setup: { options: { gateways: 1 } } };

const cluster = await Cluster.open({ scenario: id, settings });
await Promise.all([Cluster.open(source), Cluster.open(checked), cluster.load({ file }), cluster.load({ protocol: aliases[0] })]);
await cluster.load({ scenario: "kafka/failover" });
// With an engine, names and settings are the user's own.
await Cluster.open({ engine, scenario: "mine", settings: { "options.batch": 2 } });
await cluster.load({ engine: "engine/", file: { format: 1, protocol: "register" } });

const options: L.StoryOptions = { step: 42, all: true };
const review: L.Review = await cluster.verdicts();
const story: L.Story | null = (await cluster.story()) ?? (await cluster.story(options));
const passages: L.StoryPassage[] = story?.passages ?? [];
const textOf = (row: L.StoryRow) => ("message" in row ? row.message.gist : "event" in row ? row.event.text : "gap" in row ? row.gap.text : "");

const element = new LamplightCluster();
const attributes: L.LamplightAttributes = { engine: "engine/", editable: "", drawing: "network", views: ["story:42"] };
element.engine = attributes.engine;
element.editable = attributes.editable;
element.drawing = attributes.drawing;
await element.load("zk/calm");

export const verdicts: L.Verdict[] = review.verdicts;
export const exported: (string | null)[] = [await cluster.exportStory("svg"), await cluster.exportStory("mermaid", options)];
export const strings: string[] = [...review.undecided, ...passages[0].rows.map(textOf), ...(await cluster.runScript("protocol raft")).warnings];

// The two steps that docs/guides/UPGRADING.md offers to code that read `Source.protocol` as a `Protocol`.
export const asGiven: L.Source["protocol"] = source.protocol;
declare const canonical: L.Source & { protocol?: L.Protocol };
export const protocol: L.Protocol | undefined = canonical.protocol;
await Cluster.open(canonical);
