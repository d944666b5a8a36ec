export { MemoryEtcdClient } from "../runtimes/memory/memory-etcd-client.ts";
export { createTimeline } from "../timeline/timeline.ts";
export { plantedBugs } from "./planted-bugs.ts";
