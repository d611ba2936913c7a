"""Serves `kafka` and both transaction workloads from its own memory, so it is correct only as the single node."""

from collections import defaultdict

from lamplight import node

logs, committed, store = defaultdict(list), {}, {}


def send(body):
    logs[body["key"]].append(body["msg"])
    return {"offset": len(logs[body["key"]]) - 1}


def poll(body):
    return {"msgs": {key: list(enumerate(logs[key]))[start:] for key, start in body["offsets"].items()}}


def commit_offsets(body):
    committed.update(body["offsets"])
    return {}


def list_committed_offsets(body):
    return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}


def txn(body):
    results = []
    for access, key, value in body["txn"]:
        if access != "r":
            store[key] = value if access == "w" else [*store.get(key, []), value]
        results.append([access, key, store.get(key) if access == "r" else value])
    return {"txn": results}


handlers = {handler.__name__: handler for handler in (send, poll, commit_offsets, list_committed_offsets, txn)}
for kind in handlers:
    node.on(kind)(lambda request: node.reply(request, {"type": request.body["type"] + "_ok", **handlers[request.body["type"]](request.body)}))
node.run()
