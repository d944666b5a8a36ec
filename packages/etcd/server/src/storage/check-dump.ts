import { createEtcd } from "@leaderlab/etcd-core";
import { parseDump } from "./dump-text.ts";

/** Validates a dump without loading it into a server. Throws the same errors as `Control.load`. */
export function checkDump(text: string): void {
  createEtcd().importState(parseDump(text));
}
