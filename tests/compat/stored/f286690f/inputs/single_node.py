"""Serves the workload that its argument names, as long as it is the only node."""

import itertools
import sys

from lamplight import node

ids, elements, deltas, store = itertools.count(), [], [], {}


def execute(body):
    kind, key = body["type"], body.get("key")
    if kind == "echo":
        return {"echo": body["echo"]}
    if kind == "generate":
        return {"id": next(ids)}
    if kind == "broadcast":
        elements.append(body["message"])
    elif kind == "add" and "delta" in body:
        deltas.append(body["delta"])
    elif kind == "add":
        elements.append(body["element"])
    elif key is None:
        return {"messages": elements, "value": sum(deltas) if "counter" in sys.argv[1] else elements}
    elif kind == "write":
        store[key] = body["value"]
    elif key not in store:
        return {"type": "error", "code": 20}
    elif kind == "read":
        return {"value": store[key]}
    elif store[key] != body["from"]:
        return {"type": "error", "code": 22}
    else:
        store[key] = body["to"]
    return {}


for kind in ("echo", "generate", "broadcast", "add", "read", "write", "cas"):
    node.on(kind)(lambda request: node.reply(request, {"type": request.body["type"] + "_ok", **execute(request.body)}))
node.run()
