import { fileDescriptorLimit } from "../../common/process-stats.ts";
import type { Store } from "../../storage/store.ts";
import { getOnly, type HttpHandler, send } from "./exchange.ts";

/**
 * Serves /debug/vars, with only those memory statistics that have a Node equivalent. Mirrors: etcd
 * server/etcdserver/api/etcdhttp/debug.go.
 */
export function debugVarsEndpoint(store: Store, commandLine: readonly string[]): HttpHandler {
  return getOnly((exchange) => {
    const variables = {
      cmdline: commandLine,
      file_descriptor_limit: fileDescriptorLimit(),
      memstats: memoryStatistics(),
      "raft.status": raftStatus(store),
    };
    const lines = Object.entries(variables).map(
      ([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`,
    );
    const headers = { "Content-Type": "application/json; charset=utf-8" };
    send(exchange, 200, headers, `{\n${lines.join(",\n")}\n}\n`);
  });
}

function memoryStatistics() {
  const { heapUsed, heapTotal, rss } = process.memoryUsage();
  return {
    Alloc: heapUsed,
    Sys: rss,
    HeapAlloc: heapUsed,
    HeapSys: heapTotal,
    HeapIdle: heapTotal - heapUsed,
    HeapInuse: heapUsed,
  };
}

/**
 * Approximates raft's status. It reports the leader as the vote, and omits the progress of
 * followers.
 */
function raftStatus({ memberId, consensus }: Store) {
  const { term, leaderId, commitIndex, appliedIndex } = consensus.position;
  const id = memberId.toString(16);
  const isLeader = leaderId === memberId;
  const progress = { match: commitIndex, next: commitIndex + 1, state: "StateReplicate" };
  return {
    id,
    term,
    vote: leaderId.toString(16),
    commit: commitIndex,
    lead: leaderId.toString(16),
    raftState: isLeader ? "StateLeader" : "StateFollower",
    applied: appliedIndex,
    progress: isLeader ? { [id]: progress } : {},
    leadtransferee: "0",
  };
}
