export default [
  { mistake: "no retry", check: "lost-request", property: "Progress", edits: [["while (!response) response =", "response ="], ["  node.reply(request,", "  if (response) node.reply(request,"]] },
  { mistake: "a new key for each retry", check: "lost-response", property: "Exactly once", edits: [["const { key } = message.body", "const key = message.body.msg_id"]] },
  { mistake: "a key without the client", check: "calm", property: "Exactly once", edits: [["${request.src}/", ""]] },
  { mistake: "the latest count for a retry", check: "overtaken", property: "Exactly once", edits: [["count: counts.get(key)", "count: counts.size"]] },
  { mistake: "giving up after 5 attempts", check: "lost-request", property: "Progress", edits: [["while (!response)", "for (let tries = 0; !response && tries < 5; tries++)"], ["  node.reply(request,", "  if (response) node.reply(request,"]] },
  { mistake: "the key kept from an earlier request", check: "calm", property: "Exactly once", edits: [["const key = `", "key ??= `"], ["const SERVER", "let key;\nconst SERVER"]] },
  { mistake: "the response kept from an earlier request", check: "random", property: "Exactly once", edits: [["response = await node.rpc(SERVER, { type: \"count\", key })", "response = last = (await node.rpc(SERVER, { type: \"count\", key })) ?? last"], ["const SERVER", "let last;\nconst SERVER"]] },
];
