// @ts-check
import { node, setInterval } from "../../api.js";

// A failure detector: n1 pings n2, and takes a timeout for a crash.
const PERIOD_MS = 200;
const TIMEOUT_MS = 100;
const isWatcher = node.id === "n1";
const guess = { n2: "?" };
let pings = 0;

async function probe() {
  const response = await node.rpc("n2", { type: "ping" }, TIMEOUT_MS);
  guess.n2 = response ? "alive" : "dead";
}

if (isWatcher) setInterval(probe, PERIOD_MS);

node.on("ping", (message) => {
  pings += 1;
  node.reply(message, { type: "ping_ok" });
});

node.show(() => (isWatcher ? { role: "watcher", guess } : { role: "shop", pings }), {
  cards: { guess: "tiles", pings: "number" },
  about: { kind: "detector", field: "guess" },
  colors: { alive: "green", ping_ok: "green", dead: "plum", ping: "blue" },
  labels: {
    watcher: { zh: "监视者" },
    shop: { zh: "网店" },
    guess: { en: "thinks", zh: "猜测" },
    pings: { en: "pings received", zh: "收到的 ping" },
    alive: { en: "is alive", zh: "还活着" },
    dead: { en: "is dead", zh: "已宕机" },
    ping_ok: { en: "I am here", zh: "我在" },
  },
});
