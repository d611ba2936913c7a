// A loopback stand-in for GitHub's releases. It runs in a worker, because the tests block their own thread on the scripts.
// The first segment of a path selects the behavior.

import { createServer } from "node:http";
import { parentPort, workerData as archives } from "node:worker_threads";

const server = createServer((request, response) => {
  const [, behavior, path] = /^\/(\w+)\/(.*)$/.exec(request.url);
  const archive = archives[path];
  if (!archive || behavior === "missing") response.writeHead(404).end();
  else if (behavior === "good") response.writeHead(302, { Location: `/storage/${path}` }).end();
  else if (behavior === "stalled") response.write(archive.subarray(0, 10));
  // tar ignores trailing zeros, so only the checksum can reject this archive.
  else if (behavior === "altered") response.end(Buffer.concat([archive, Buffer.alloc(1)]));
  else response.end(archive);
});
server.listen(0, "127.0.0.1", () => parentPort.postMessage(`http://127.0.0.1:${server.address().port}`));
