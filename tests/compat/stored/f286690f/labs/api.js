// Calls everything that a lab offered, and shows one observation as the fact `value` on each request.

let value = null;
node.show(() => ({ value, role: node.id === "n1" ? "leader" : "follower", term: 3, log: [1, { term: 3 }], commit: 1 }));

const notes = [];
node.on("note", ({ src, dest, body }) => notes.push([src, dest, body.text]));
node.on("double", (message) => node.reply(message, { type: "double_ok", n: 2 * message.body.n }));
node.on("ignore", () => {});

async function timed(action) {
  const start = Date.now();
  return [await action(), Date.now() - start];
}

const probes = {
  names: () => [node.id, node.ids, node.peers],
  request: ({ src, dest, body }) => [src, dest, body.type, typeof body.msg_id],
  async send() {
    node.send(node.id, { type: "note", text: "灯" });
    await node.sleep(20);
    return notes;
  },
  async rpc() {
    const { type, n, in_reply_to } = await node.rpc("n2", { type: "double", n: 21 });
    return [type, n, typeof in_reply_to];
  },
  timeout: async () => [await timed(() => node.rpc("n2", { type: "ignore" })), await timed(() => node.rpc("n2", { type: "ignore" }, 30))],
  async timers() {
    const fired = [];
    setTimeout((word) => fired.push(word), 15, "once");
    clearTimeout(setTimeout(() => fired.push("canceled"), 5));
    const interval = setInterval(() => fired.push("tick"), 10);
    await node.sleep(25);
    clearInterval(interval);
    await node.sleep(25);
    return fired;
  },
  async clock() {
    const [date, precise] = [new Date(), performance.now()];
    await node.sleep(7);
    return [new Date() - date, Date.now() - date.getTime(), Math.round(performance.now() - precise), new Date(5).getTime()];
  },
  random: () => [Math.random(), Math.random()].map((fraction) => fraction * 2 ** 32),
  console: () => ["log", "info", "warn", "error", "debug"].map((level) => console[level](level, { n: 1 })).length,
  async write() {
    node.append({ synced: true });
    await node.sync();
    node.append({ synced: false });
    return node.records;
  },
  records: () => node.records,
};

node.on("probe", async (request) => {
  value = JSON.stringify(await probes[request.body.name](request));
  node.reply(request, { type: "probe_ok" });
});
