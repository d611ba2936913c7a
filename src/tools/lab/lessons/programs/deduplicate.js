// @ts-check
import { node } from "../../api.js";

// The retries of one client's order keep its ID, so the server can recognize them.
const SERVER = "n2";
/** @type {string[]} */
const seen = [];
let tries = 0;

node.on("buy", async (request) => {
  const id = `#${request.body.msg_id}`;
  let response = null;
  tries = 0;
  while (!response) {
    tries += 1;
    response = await node.rpc(SERVER, { type: "order", id });
  }
  node.reply(request, { type: "buy_ok", count: response.count });
});

node.on("order", (message) => {
  const { id } = message.body;
  if (!seen.includes(id)) seen.push(id);
  node.reply(message, { type: "order_ok", count: seen.indexOf(id) + 1 });
});

node.show(() => (node.id === SERVER ? { role: "server", orders: seen.length, seen } : { role: "relay", tries }), {
  cards: { orders: "number", tries: "number", seen: "tiles" },
  about: { kind: "counter", field: "orders" },
  carries: ["count", "id"],
  colors: { "#1": "blue", "#2": "green", "#3": "plum" },
  labels: {
    server: { zh: "服务器" },
    relay: { zh: "中转" },
    orders: { zh: "订单" },
    buy: { zh: "购买" },
    buy_ok: { en: "count", zh: "计数" },
    order: { zh: "订单" },
    order_ok: { en: "count", zh: "计数" },
    tries: { zh: "尝试次数" },
    seen: { en: "IDs seen", zh: "见过的 ID" },
  },
});
