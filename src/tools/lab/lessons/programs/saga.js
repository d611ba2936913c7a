// @ts-check
import { node, setTimeout } from "../../api.js";

// A saga of two steps, on a network that loses nothing. The hotel is full, so the first step is compensated.
let free = node.id === "n2" ? 1 : 0;
/** @type {Map<string, string>} */
const trips = new Map();

/** @param {string} who */
async function book(who) {
  const done = [];
  trips.set(who, "pending");
  for (const service of node.peers) {
    const response = await node.rpc(service, { type: "book", who });
    if (response?.type !== "ok") break;
    done.push(service);
  }
  const isComplete = done.length === node.peers.length;
  if (!isComplete) {
    for (const service of done.reverse()) await node.rpc(service, { type: "refund", who });
  }
  trips.set(who, isComplete ? "sold" : "canceled");
}

if (node.id === "n1") setTimeout(() => book("Ann"), 10);

node.on("book", (message) => {
  if (free === 0) return node.reply(message, { type: "full" });
  free -= 1;
  trips.set(message.body.who, "sold");
  node.reply(message, { type: "ok" });
});

node.on("refund", (message) => {
  free += 1;
  trips.set(message.body.who, "refunded");
  node.reply(message, { type: "ok" });
});

function view() {
  if (node.id === "n1") return { role: "agency", trips };
  const count = [...trips.values()].filter((state) => state === "sold").length;
  return { role: node.id === "n2" ? "airline" : "hotel", free, trips, summary: `${count} sold` };
}

node.show(view, {
  cards: { free: "number", trips: "tiles" },
  about: { kind: "replicas", field: "summary" },
  colors: { pending: "amber", book: "green", sold: "green", refund: "plum", refunded: "plum", canceled: "plum" },
  labels: {
    agency: { zh: "旅行社" },
    airline: { zh: "航司" },
    hotel: { zh: "酒店" },
    free: { en: "available", zh: "余量" },
    trips: { en: "", zh: "" },
    pending: { zh: "处理中" },
    sold: { zh: "已售" },
    canceled: { zh: "已取消" },
    ok: { zh: "成功" },
    full: { zh: "已满" },
    book: { zh: "预订" },
    refund: { zh: "退票" },
    refunded: { zh: "已退票" },
    "0 sold": { en: "no booking", zh: "0 笔订单" },
    "1 sold": { en: "1 booking", zh: "1 笔订单" },
  },
});
