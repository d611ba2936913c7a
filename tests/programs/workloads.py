"""A lock-step node for every workload, in which n1 has all data: workloads.py WORKLOAD [DEFECT]."""

import random
import sys
from collections import defaultdict

from lamplight import node

workload, defect = [*sys.argv[1:], ""][:2]
items = []
data = {}
logs = defaultdict(list)
committed = {}
unassigned = set()


def error(code):
    return {"type": "error", "code": code}


def echo(body):
    if defect == "bulky":
        node.send(node.id, {"type": "noise", "text": random.randbytes(80_000).hex()})
    return error(13) if defect == "error" and body["msg_id"] == 1 else {"echo": body["echo"]}


def generate(body):
    items.append(body)
    return {"id": len(items)}


def add(body):
    item = next(body[name] for name in ("message", "element", "delta") if name in body)
    if defect == "falsy" and not item:
        return {}
    items.append(item or 1 if defect == "default-delta" else item)
    return {}


def read(body):
    if defect == "stale":
        assert not data.get("was_stale"), "halts after a stale read"
        data["was_stale"] = any(items)
        return {"value": 0 if "counter" in workload else []}
    if workload == "lin-kv":
        return {"value": data[body["key"]]} if body["key"] in data else error(20)
    return {"messages" if workload == "broadcast" else "value": sum(items) if "counter" in workload else items}


def write(body):
    data[body["key"]] = body["value"]
    return {}


def cas(body):
    if defect == "no-cas":
        return error(10)
    return write({**body, "value": body["to"]}) if data.get(body["key"]) == body["from"] else error(22)


def send(body):
    log = logs[body["key"]]
    if defect == "reassigned" and body["key"] in unassigned:
        unassigned.remove(body["key"])
        log.insert(0, [log[0][0] - 1, body["msg"]])
        return {"offset": log[0][0]}
    for _ in range(2 if defect == "twice" else 1):
        # Offsets may be sparse, and need not start at 0.
        log.append([100 + len(log) * (-2 if defect == "descending" else 2), body["msg"]])
    return error(11) if defect == "aborted" else {"offset": log[-1][0]}


def poll(body):
    def entries(log, start):
        rest = [entry for entry in log if entry[0] >= start]
        # A poll may return fewer messages than there are.
        return {"skip": rest[::2], "rewind": log, "tail": rest[:-1], "invent": [[0, 99]], "descending": sorted(rest)}.get(defect, rest[:1])

    return {"msgs": {key: entries(logs[key], start) for key, start in body["offsets"].items()}}


def commit_offsets(body):
    if defect != "uncommitted":
        committed.update(body["offsets"])
    return {}


def list_committed_offsets(body):
    unassigned.update(key for key, log in logs.items() if log and key not in body["keys"])
    if defect == "ahead":
        return {"offsets": dict.fromkeys(body["keys"], 1000)}
    if defect == "next":
        return {"offsets": {key: committed.get(key, -1) + 1 for key in body["keys"]}}
    return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}


def txn(body):
    results = []
    for access, key, value in body["txn"]:
        if access != "r":
            data[key] = value if access == "w" else [*data.get(key, []), value]
        results.append([access, key, data.get(key) if access == "r" else value])
    if defect == "aborted" and len(results) == 4:
        return error(30)
    return {"txn": results[1:] if defect == "partial" else results}


handlers = {it.__name__: it for it in (echo, generate, add, read, write, cas, send, poll, commit_offsets, list_committed_offsets, txn)}
handlers["broadcast"] = add


async def handle(request):
    body = request.body
    if defect == "silent" and body["msg_id"] == 1:
        return
    if node.id == "n1" or defect == "local":
        response = {"type": body["type"] + "_ok", **handlers[body["type"]](body)}
    else:
        response = await node.rpc("n1", body) or error(0)
    node.send(request.src, {**response, "in_reply_to": body["msg_id"] + (1000 if defect == "misaddressed" else 0)})


def flood():
    print("flooding", file=sys.stderr, flush=True)
    for _ in range(500):
        node.send("lin-tso", {"type": "ts"})


if defect == "flood":
    node.set_interval(flood, 1)
for kind in handlers:
    node.on(kind)(handle)
node.on("noise")(lambda _: None)
node.run()
