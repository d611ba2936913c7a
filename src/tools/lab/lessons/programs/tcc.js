// @ts-check
import { node, setTimeout } from "../../api.js";

// Try-Confirm-Cancel, where a service ignores the cancel of a trip that it does not know.
// It tolerates no crash, duplicate or lost decision.
let free = 2;
let cancels = 0;
/** @type {Map<string, string>} */
const trips = new Map();

/** @param {string} who */
async function book(who) {
  trips.set(who, "pending");
  const responses = await Promise.all(node.peers.map((service) => node.rpc(service, { type: "try", who })));
  const isReserved = responses.every((response) => response?.type === "ok");
  trips.set(who, isReserved ? "sold" : "canceled");
  for (const service of node.peers) node.send(service, isReserved ? { type: "confirm", who } : { type: "cancel", who });
}

if (node.id === "n1") {
  setTimeout(() => book("Ann"), 10);
  setTimeout(() => book("Bob"), 200);
}

node.on("try", (message) => {
  const { who } = message.body;
  if (free === 0) return node.reply(message, { type: "full" });
  free -= 1;
  trips.set(who, "reserved");
  node.reply(message, { type: "ok" });
});

node.on("confirm", ({ body }) => trips.set(body.who, "sold"));

node.on("cancel", ({ body }) => {
  cancels += 1;
  if (!trips.has(body.who)) return;
  free += 1;
  trips.set(body.who, "canceled");
});

// A row for each customer, because two trips do not fit side by side on a phone.
/** @param {string} who */
const row = (who) => new Map([...trips].filter(([name]) => name === who));

function view() {
  const rows = { ann: row("Ann"), bob: row("Bob") };
  if (node.id === "n1") return { role: "agency", trips, ...rows };
  const count = [...trips.values()].filter((state) => state === "reserved").length;
  return { role: node.id === "n2" ? "airline" : "hotel", free, trips, ...rows, cancels, summary: `${count} reserved` };
}

node.show(view, {
  cards: { free: "number", ann: "tiles", bob: "tiles" },
  about: { kind: "replicas", field: "summary" },
  colors: { pending: "amber", try: "blue", reserved: "blue", confirm: "green", sold: "green", cancel: "plum", canceled: "plum" },
  labels: {
    agency: { zh: "旅行社" },
    airline: { zh: "航司" },
    hotel: { zh: "酒店" },
    free: { en: "available", zh: "余量" },
    ann: { en: "", zh: "" },
    bob: { en: "", zh: "" },
    pending: { zh: "处理中" },
    sold: { zh: "已售" },
    canceled: { zh: "已取消" },
    ok: { zh: "成功" },
    full: { zh: "已满" },
    reserved: { zh: "已预留" },
    "0 reserved": { en: "nothing reserved", zh: "0 笔预留" },
    "1 reserved": { zh: "1 笔预留" },
    "2 reserved": { zh: "2 笔预留" },
  },
});
