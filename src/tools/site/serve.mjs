// @ts-check
// Serves a site on loopback, for `make serve`, `npx lamplight serve` and the tests.

import { once } from "node:events";
import { createServer } from "node:http";
import { basename, dirname, extname } from "node:path";
import { unescape } from "node:querystring";

const HOST = "127.0.0.1";
const PORTS_TRIED = 20;
/** The manual's examples and an engine's source, which a browser should show instead of downloading them. */
const SOURCE_FILE = /\.(lamp|py|rs|rst|sbatch|toml|ya?ml)$/;
/** npm gives all files of all versions one date, so a validator could make a browser keep a stale file. */
const SEND_OPTIONS = { etag: false, lastModified: false, dotfiles: "allow" };

/**
 * Port 0 takes any free port, and a port that is taken gives way to the next free one.
 * @param {import("node:http").Server} server
 * @param {number} first
 */
async function listen(server, first) {
  for (let port = first; ; port += 1) {
    try {
      await once(server.listen(port, HOST), "listening");
      return /** @type {import("node:net").AddressInfo} */ (server.address()).port;
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== "EADDRINUSE" || port >= first + PORTS_TRIED) throw error;
    }
  }
}

/**
 * @param {object} options
 * @param {string} options.folder
 * @param {number} [options.port]
 * @param {string} [options.base] The path below which the site appears.
 * @param {boolean} [options.shared] Whether pages of other origins may read the site.
 * @param {Map<string, string>} [options.aliases] Further paths, without a leading slash, and the files that have their content.
 * @param {(path: string) => Buffer | undefined | Promise<Buffer | undefined>} [options.overlay] The content of a path that it adds or replaces.
 */
export async function serve({ folder, port = 0, base = "/", shared = true, aliases = new Map(), overlay }) {
  // On a clean clone, `make serve` imports this module before the build has installed the libraries.
  const { contentType, send } = await import("./server-libraries.mjs");
  const prefix = `/${base}/`.replace(/\/+/g, "/");

  const server = createServer(async (request, response) => {
    /** @type {(status: number, headers: Record<string, string>, body?: string) => void} */
    const reply = (status, headers, body) => void response.writeHead(status, { "Content-Type": contentType("txt"), ...headers }).end(body);
    const notFound = () => (response.headersSent ? response.destroy() : reply(404, {}, "not found\n"));
    response.setHeader("Cache-Control", "no-cache").setHeader("X-Content-Type-Options", "nosniff");
    // As on public hosts: a sandboxed frame has no origin, and gets no module and no WebAssembly without this.
    if (shared) response.setHeader("Access-Control-Allow-Origin", "*");
    if (request.method !== "GET" && request.method !== "HEAD") return reply(405, { Allow: "GET, HEAD" }, "method not allowed\n");
    // A site that points its own name at this machine would otherwise count as the same origin (DNS rebinding).
    const isOwnHost = [HOST, "localhost"].includes(request.headers.host?.replace(/:\d+$/, "") ?? "");
    if (!shared && !isOwnHost) return reply(403, {}, `open this server at ${HOST} or localhost\n`);

    const { url = "/" } = request;
    const [path] = url.split("?");
    // The relative links of a folder's index page need the trailing slash.
    const addSlash = () => reply(308, { Location: `./${basename(path)}/${url.slice(path.length)}` });
    if (`${path}/` === prefix) return addSlash();
    if (!path.startsWith(prefix)) return notFound();

    const name = unescape(path.slice(prefix.length)) + (path.endsWith("/") ? "index.html" : "");
    if (SOURCE_FILE.test(name)) response.setHeader("Content-Type", contentType("txt"));
    const content = await overlay?.(name);
    if (content) {
      if (!response.hasHeader("Content-Type")) response.setHeader("Content-Type", contentType(extname(name)) || contentType("txt"));
      return response.end(content);
    }
    const alias = aliases.get(name);
    const [root, file] = alias ? [dirname(alias), basename(alias)] : [folder, name];
    send(request, encodeURI(file), { ...SEND_OPTIONS, root }).on("directory", addSlash).on("error", notFound).pipe(response);
  });

  const origin = `http://${HOST}:${await listen(server, port)}`;
  /** @returns {Promise<unknown>} */
  const close = () => new Promise((closed) => server.close(closed).closeAllConnections());
  return { url: origin + prefix, origin, close };
}
