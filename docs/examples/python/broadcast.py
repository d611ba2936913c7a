"""Reliable broadcast: a node stores each message, and retries it until every peer has acknowledged it."""

from lamplight import Message, node

messages: set[int] = set(node.records)


async def spread(message: int, peer: str) -> None:
    while not await node.rpc(peer, {"type": "gossip", "message": message}):
        pass


@node.on("broadcast")
@node.on("gossip")
async def store(request: Message) -> None:
    message = request.body["message"]
    if message not in messages:
        messages.add(message)
        node.append(message)
    await node.sync()
    node.reply(request, {"type": request.body["type"] + "_ok"})
    if request.src not in node.ids:
        for peer in node.peers:
            node.spawn(spread(message, peer))


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "messages": messages})


# A crash may have interrupted the retries.
for record in node.records:
    for other in node.peers:
        node.spawn(spread(record, other))

node.show(lambda: {"messages": messages})
node.run()
