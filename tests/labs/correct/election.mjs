export { elections as default } from "./raft.mjs";
