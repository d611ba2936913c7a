// Paxos with one-way messages, a durable round, a local acceptor and a broadcast of the chosen value.
/* global node */
const MAJORITY = Math.floor(node.ids.length / 2) + 1;
const state = node.records.at(-1) ?? { round: 0, promised: 0, accepted: null };
const clients = [];
const promises = new Map();
const accepts = new Set();
let ballot = 0;
let proposal = null;
let chosen = null;
let timer = 0;

function save() {
  node.append(state);
  return node.sync();
}

const send = (id, body) => (id === node.id ? handlers[body.type](id, body) : node.send(id, body));
const broadcast = (body) => node.ids.forEach((id) => send(id, body));

async function begin() {
  state.round = Math.max(state.round, Math.floor(state.promised / 10)) + 1;
  ballot = state.round * 10 + node.ids.indexOf(node.id);
  promises.clear();
  accepts.clear();
  proposal = null;
  timer = setTimeout(begin, 160 + Math.random() * 120);
  const request = { type: "p1a", ballot };
  await save();
  broadcast(request);
}

const handlers = {
  async p1a(src, body) {
    if (body.ballot < state.promised) return send(src, { type: "nack", promised: state.promised });
    state.promised = body.ballot;
    const response = { type: "p1b", ballot: body.ballot, accepted: state.accepted };
    await save();
    send(src, response);
  },
  p1b(src, body) {
    if (body.ballot !== ballot || chosen || proposal?.ballot === ballot) return;
    if (promises.set(src, body.accepted).size < MAJORITY) return;
    const [latest] = [...promises.values()].filter(Boolean).sort((a, b) => b.ballot - a.ballot);
    proposal = { ballot, value: (latest ?? clients[0].body).value };
    broadcast({ type: "p2a", ...proposal });
  },
  async p2a(src, body) {
    if (body.ballot < state.promised) return send(src, { type: "nack", promised: state.promised });
    state.promised = body.ballot;
    state.accepted = { ballot: body.ballot, value: body.value };
    await save();
    send(src, { type: "p2b", ballot: body.ballot });
  },
  p2b(src, body) {
    if (body.ballot === ballot && !chosen && accepts.add(src).size >= MAJORITY) broadcast({ type: "learn", value: proposal.value });
  },
  nack(_, body) {
    state.round = Math.max(state.round, Math.floor(body.promised / 10));
  },
  learn(_, { value }) {
    chosen = { value };
    clearTimeout(timer);
    for (const request of clients.splice(0)) node.reply(request, { type: "propose_ok", value });
  },
};

for (const [type, handler] of Object.entries(handlers)) node.on(type, ({ src, body }) => handler(src, body));

node.on("propose", (request) => {
  clients.push(request);
  if (chosen) handlers.learn(node.id, chosen);
  else if (clients.length === 1) begin();
});
