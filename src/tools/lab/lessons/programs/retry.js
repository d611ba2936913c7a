// @ts-check
import { node } from "../../api.js";

// Retries without deduplication: the server executes every copy of a request.
const SERVER = "n2";
let orders = 0;
let tries = 0;

node.on("buy", async (request) => {
  let response = null;
  tries = 0;
  while (!response) {
    tries += 1;
    response = await node.rpc(SERVER, { type: "order" });
  }
  node.reply(request, { type: "buy_ok", count: response.count });
});

node.on("order", (message) => node.reply(message, { type: "order_ok", count: ++orders }));

node.show(() => (node.id === SERVER ? { role: "server", orders } : { role: "relay", tries }), {
  cards: { orders: "number", tries: "number" },
  about: { kind: "counter", field: "orders" },
  carries: ["count"],
  colors: { buy: "blue", order: "blue" },
  labels: {
    server: { zh: "服务器" },
    relay: { zh: "中转" },
    orders: { zh: "订单" },
    buy: { zh: "购买" },
    buy_ok: { en: "count", zh: "计数" },
    order: { zh: "订单" },
    order_ok: { en: "count", zh: "计数" },
    tries: { zh: "尝试次数" },
  },
});
