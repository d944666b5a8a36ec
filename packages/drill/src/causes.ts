/** The likely cause of each observation that ends a drill, and the step that repairs it. */
import type { Monitor } from "./monitor.ts";

export const causes = {
  twoLeaders: {
    likelyCause:
      "The nodes are not in one election: their etcd, db.etcd.namespace or cluster.etcd-election-prefix differs, or election is off.",
    repair: "Stop all but one of them now, and give them the same election settings.",
  },
  twoElected: {
    likelyCause:
      "One of them had lost its etcd lease while it waited, or they are not in one election. lnd does not notice a lost lease until it has been elected.",
    repair:
      "Stop all but one of them now. Restart any standby that was frozen or cut off from etcd.",
  },
  sameId: {
    likelyCause:
      "They share an lnd.conf or a host name. A deposed leader then takes its successor's key for its own, and never exits.",
    repair: "Give each node its own cluster.id.",
  },
  noLeader: {
    likelyCause: "The leader is a node that no --node names, or no node reaches etcd.",
    repair: "Name every node, and check etcd.",
  },
  noElection: {
    likelyCause:
      "etcd is unavailable, no standby is in the election, the old leader's lease outlasts --timeout, or the successor hangs while it opens its database.",
    repair: "Read each standby's log. Check its route to etcd and to its database, and the TTL.",
  },
  standbyStopped: {
    likelyCause:
      "It was elected and could not open its database, --stop acts on it too, or the link to it failed.",
    repair: "Read its log, and make --stop act on $LEADER alone.",
  },
  locked: {
    likelyCause: "It has no wallet-unlock-password-file. It holds the leadership meanwhile.",
    repair: "Run `lncli unlock` on it or stop it, and give every node the password file.",
  },
  slowTakeover: {
    likelyCause: "It is still starting, or waits for its database or its chain backend.",
    repair: "Read its log. If it is only slow, raise --timeout.",
  },
  crashed: {
    likelyCause: "It cannot start with its settings, wallet password, database or chain backend.",
    repair: "Read its log, and make sure that another node runs.",
  },
  ownDatabase: {
    likelyCause: "It has another database, or an outdated copy of it.",
    repair:
      "Stop it now, because an outdated channel state can lose funds. Give every node the same db.etcd or db.postgres settings.",
  },
  localDatabase: {
    likelyCause: "Nodes cannot share such a database, so a standby would start with other data.",
    repair: "Use db.backend=etcd or postgres on every node.",
  },
  standbyGetsTraffic: {
    likelyCause:
      "The health check accepts a standby, which also answers /v1/state with 200, or the address is fixed to one node.",
    repair: "Route only to the node whose /v1/state contains SERVER_ACTIVE.",
  },
  otherLeader: {
    likelyCause: "The address belongs to another cluster, or to a node that no --node names.",
    repair: "Correct --url, --grpc or --node.",
  },
  certificate: {
    likelyCause:
      "Each node has generated its own certificate, or it lacks the name that clients dial.",
    repair:
      "Give every node the same tls.cert and tls.key, with that name in tlsextradomain. If clients trust several certificates, put all in --cert.",
  },
  bufferedStream: {
    likelyCause: "The proxy buffers responses.",
    repair: "Pass streams through. In nginx, set `proxy_buffering off`.",
  },
  refusedStream: {
    repair: "Check that the proxy passes SubscribeState on, and check its timeouts.",
  },
  hangingStream: {
    likelyCause:
      "The proxy keeps its connections to a node that is down, so an app would wait forever.",
    repair:
      "Close them when a health check fails. In HAProxy, add `on-marked-down shutdown-sessions`.",
  },
  stillLeading: {
    likelyCause:
      "Its leader check runs less often than --timeout, or is off (lnd before 0.18.3 has none), or it has the same cluster.id as its successor.",
    repair:
      "Stop it now. Then check cluster.id, and that --timeout exceeds healthcheck.leader.interval.",
  },
} as const;

const portForwardHint =
  " If you use `kubectl port-forward`, it stays with one pod and ends with it: run the drill in the cluster.";

/** Adds the symptom of `kubectl port-forward` to a cause, if the address could be one. */
const withHint = (text: string, { endpoint }: Monitor) =>
  text + (/^(localhost|127\.|::1$)/.test(endpoint.host) ? portForwardHint : "");

/** Explains why clients are not served although a node is. */
export function explainRouting(client: Monitor, sample = client.latest) {
  if (sample?.state !== undefined) return causes.standbyGetsTraffic;
  if (sample?.certificate !== undefined) return causes.certificate;
  const cause = `The proxy cannot reach that node's ${client.endpoint.protocol} port, or does not count it as healthy.`;
  return {
    likelyCause: withHint(cause, client),
    repair: "Compare the proxy's addresses with each node's rpclisten and restlisten.",
  };
}

/** Explains why a node does not answer. */
export function explainAbsence(node: Monitor, sample = node.latest) {
  if (sample?.error === "ENOTFOUND") {
    return {
      likelyCause: `${node.endpoint.host} does not resolve. On Kubernetes, a pod that is not ready has no DNS name by default.`,
      repair: "Correct --node, or set publishNotReadyAddresses on the headless Service.",
    };
  }
  return {
    likelyCause: withHint(
      `Nothing has started it, or it is not at ${node.endpoint.address}.`,
      node,
    ),
    repair: `Start ${node.name}. A drill needs a supervisor that restarts a node, or --restore.`,
  };
}

/** Explains why standbys were not elected in their turn. */
export function explainPassedOver(names: string) {
  return {
    likelyCause: `The election does not include ${names}. A node that cannot reach etcd, or has lost its lease, says WAITING_TO_START too.`,
    repair: `On ${names}, check the db.etcd settings and the route to etcd, and restart lnd.`,
  };
}
