// The worker that runs one module. Its first message names the module, and it answers each later one.

import { instantiate } from "./instance.ts";

self.onmessage = ({ data: files }: MessageEvent) => {
  const answer = instantiate(files);
  self.onmessage = async ({ data: call }: MessageEvent) => self.postMessage(await answer(call));
};
