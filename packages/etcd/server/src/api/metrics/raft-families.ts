import type { MemberStats, PeerStats } from "@leaderlab/etcd-member";
import { type MetricFamily, singleMetric } from "@leaderlab/golang";
import type { Store } from "../../storage/store.ts";

/** These stay at 0 on a standalone server, which has no raft log. */
const counters = [
  ["counter", "etcd_server_proposals_failed_total", "Total failed proposals.", "proposalsFailed"],
  [
    "gauge",
    "etcd_server_proposals_pending",
    "Proposals waiting to be applied.",
    "proposalsPending",
  ],
  [
    "counter",
    "etcd_server_read_indexes_failed_total",
    "Total failed read indexes.",
    "readIndexesFailed",
  ],
  [
    "counter",
    "etcd_server_slow_read_indexes_total",
    "Total timed-out read indexes.",
    "slowReadIndexes",
  ],
  [
    "counter",
    "etcd_server_learner_promote_successes",
    "Total learners promoted.",
    "learnerPromotions",
  ],
] as const satisfies readonly (readonly [string, string, string, keyof MemberStats])[];

/** Returns the metrics about proposals, reads and peers. Mirrors: etcd's etcdserver and rafthttp metrics. */
export function raftFamilies({
  core,
  memberId,
  consensus: { stats },
}: Store): readonly MetricFamily[] {
  const Local = memberId.toString(16);
  const known = core.members
    .list()
    .map(({ id }) => ({ labels: { Local, Remote: id.toString(16) }, value: 1 }));
  return [
    ...counters.map(([type, name, help, field]) =>
      singleMetric(type, name, help, stats?.[field] ?? 0),
    ),
    {
      type: "gauge",
      name: "etcd_network_known_peers",
      help: "Members known to this one.",
      samples: known,
    },
    ...(stats === undefined ? [] : peerFamilies(Local, stats.peers)),
  ];
}

function peerFamilies(Local: string, peers: ReadonlyMap<bigint, PeerStats>): MetricFamily[] {
  const rows = Array.from(peers, ([id, stats]) => ({ id: id.toString(16), ...stats }));
  return [
    {
      type: "gauge",
      name: "etcd_network_active_peers",
      help: "Whether the connection to a peer is up.",
      samples: rows.map(({ id, isActive }) => ({
        labels: { Local, Remote: id },
        value: Number(isActive),
      })),
    },
    {
      type: "counter",
      name: "etcd_network_peer_sent_bytes_total",
      help: "Total bytes sent to a peer (estimated).",
      samples: rows.map(({ id, sentBytes }) => ({ labels: { To: id }, value: sentBytes })),
    },
    {
      type: "counter",
      name: "etcd_network_peer_received_bytes_total",
      help: "Total bytes received from a peer (estimated).",
      samples: rows.map(({ id, receivedBytes }) => ({
        labels: { From: id },
        value: receivedBytes,
      })),
    },
    {
      type: "counter",
      name: "etcd_network_peer_sent_failures_total",
      help: "Total messages that could not be sent to a peer.",
      // As in etcd, a peer's series appears with its first failure.
      samples: rows
        .filter(({ sendFailures }) => sendFailures > 0)
        .map(({ id, sendFailures }) => ({ labels: { To: id }, value: sendFailures })),
    },
  ];
}
