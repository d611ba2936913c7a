"""A lock-step node that passes the requests of lin-kv to a service: proxy.py SERVICE."""

import sys

from lamplight import node


@node.on("read")
@node.on("write")
@node.on("cas")
async def forward(request):
    print("a stray print does no harm")
    await node.sleep(1)
    node.reply(request, await node.rpc(sys.argv[1], request.body))


node.run()
