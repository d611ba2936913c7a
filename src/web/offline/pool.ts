/** How many files are fetched at a time. The browser's other connections stay free for the page. */
const CONCURRENCY = 4;

/** Runs `task` for each item. After a failure it starts no more, waits for the running ones, and throws. */
export async function forEachPooled<T>(items: Iterable<T>, task: (item: T) => Promise<unknown>) {
  const queue = [...items];
  const errors: unknown[] = [];
  const drain = async () => {
    while (queue.length && !errors.length) await task(queue.shift() as T).catch((error) => errors.push(error));
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, drain));
  if (errors.length) throw errors[0];
}
