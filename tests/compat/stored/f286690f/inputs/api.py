"""An echo server that first uses every item of the Python library. A failed assertion fails the run."""

from lamplight import Body, Future, Message, Node, node

notes: list[Message] = []
node.on(kind="note")(notes.append)
node.on("ignore")(lambda message: None)


@node.on("double")
def double(request: Message) -> None:
    node.reply(request=request, body={"type": "double_ok", "n": 2 * request.body["n"]})


async def use_messages() -> None:
    assert isinstance(node, Node) and node.ids == ["n1", "n2"]
    assert sorted([node.id, *node.peers]) == node.ids
    node.send(dest=node.id, body={"type": "note", "set": {2, 1}})
    body: Body = {"type": "double", "n": 21}
    assert (await node.rpc(node.id, body))["n"] == 42
    start = node.now()
    assert await node.rpc(node.id, {"type": "ignore"}) is None
    assert await node.rpc(dest=node.id, body={"type": "ignore"}, timeout_ms=30) is None
    assert round(node.now() - start) == 130
    assert notes == [Message(src=node.id, dest=node.id, body={"type": "note", "set": [1, 2]})]


async def use_timers() -> list[str]:
    fired = []

    async def once() -> None:
        fired.append("once")

    node.set_timeout(callback=once, ms=15)
    node.clear_timer(node.set_timeout(lambda: fired.append("canceled"), 5))
    interval = node.set_interval(callback=lambda: fired.append("tick"), ms=10)
    await node.sleep(ms=25)
    node.clear_timer(timer=interval)
    await node.sleep(25)
    return fired


async def use_services() -> None:
    for store in ("lin-kv", "seq-kv", "lww-kv"):
        assert (await node.rpc(store, {"type": "read", "key": "absent"}))["code"] == 20
        swap = {"type": "cas", "key": node.id, "from": 1, "to": 1, "create_if_not_exists": True}
        assert (await node.rpc(store, swap))["type"] == "cas_ok"
        assert (await node.rpc(store, {"type": "write", "key": node.id, "value": 1}))["type"] == "write_ok"
    assert (await node.rpc("lin-kv", {"type": "read", "key": node.id}))["value"] == 1
    assert (await node.rpc("lin-kv", {"type": "cas", "key": node.id, "from": 2, "to": 3}))["code"] == 22
    first, second = [(await node.rpc("lin-tso", {"type": "ts"}))["ts"] for _ in range(2)]
    assert first < second


async def use_everything() -> None:
    if node.records:
        assert node.records == [{"checked": True}]
        node.log("recovered", len(node.records))
    else:
        await use_messages()
        await use_services()
        assert await node.spawn(coroutine=use_timers()) == ["tick", "once", "tick"]
        node.append(record={"checked": True})
        await node.sync()
    ready.resolve(value=True)
    ready.resolve(False)


@node.on("echo")
async def echo(request: Message) -> None:
    assert await ready
    print("This goes to standard error.")
    node.reply(request, {"type": "echo_ok", "echo": request.body["echo"]})


ready: Future[bool] = Future()
node.show(view=lambda: {"value": len(node.records)})
node.spawn(use_everything())
node.run()
