// Calls what release 0.3.0 added to the labs, and shows one observation as the fact `value` on each request.

let value = null;
const copies = { x: { value: "tea", version: 2 } };
const seen = new Set(["tea", "milk"]);
const events = [{ name: "A", text: "put", stamp: [1, 0, 0], status: "waiting", note: "held", phase: "first" }, { stamp: 2, status: "discarded" }];

node.show(() => ({ value, count: 3, copies, seen, replies: ["n1"], open: ["n2"], events }), {
  cards: { count: "number", copies: "tiles", replies: "tally", open: "channels" },
  about: { kind: "store", field: "copies", initial: "water" },
  spacetime: { ms: 100, cut: "count" },
  carries: ["value"],
  colors: { tea: "blue", milk: "green", water: "plum", probe: "amber" },
  labels: { probe_ok: { en: "ack", zh: "确认" } },
});

const probes = {
  clone() {
    const original = { map: new Map([["a", [1]]]), set: new Set([2]), date: new Date(5) };
    const { map, set, date } = structuredClone(original);
    map.get("a").push(3);
    return [[...map], [...set], date.getTime(), [...original.map]];
  },
  async microtask() {
    const order = [];
    queueMicrotask(() => order.push("later"));
    order.push("now");
    await node.sleep(1);
    return order;
  },
  date() {
    const date = new Date(Date.UTC(2024, 1, 29, 12));
    return [date, date.getHours(), date.getUTCDate(), Date.parse("1970-01-01T00:00:01Z")];
  },
  console: () => ["assert", "count", "dir", "group", "groupEnd", "table", "time", "timeEnd", "trace"].map((method) => console[method]("x")).length,
  async rewrite() {
    node.append("replaced");
    node.rewrite(["kept"]);
    node.append("appended");
    await node.sync();
    node.rewrite(["unsynced"]);
    return node.records;
  },
  records: () => node.records,
};

node.on("probe", async (request) => {
  value = JSON.stringify(await probes[request.body.name]());
  node.reply(request, { type: "probe_ok", total: 7 });
});
