/** The likely cause of each observation that ends a drill, and the step that repairs it. */
import { grantedTtlMs, parseElectionOptions } from "@leaderlab/lnd-timing";
import type { Monitor, Sample } from "./monitor.ts";

export const causes = {
  twoLeaders: {
    likelyCause:
      "One has lost its lease and not noticed yet, or they are not in one election: their etcd, db.etcd.namespace or cluster.etcd-election-prefix differs, or election is off.",
    repair: "Stop all but one of them now, and compare their election settings.",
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
  unknownLeader: {
    likelyCause: "The leader is a node that no --node names, or only the drill cannot reach it.",
    repair: "Name every node with --node, at an address that --stop leaves working.",
  },
  notStopped: {
    likelyCause: "The command stopped nothing, or stopping the node takes longer than --timeout.",
    repair:
      "Make --stop act on $LEADER, which is a NAME of --node, and put it in single quotes. If the stop is only slow, raise --timeout.",
  },
  shortTimeout: {
    likelyCause: "The earlier steps of the failover left little of --timeout for this one.",
    repair: "Raise --timeout.",
  },
  unsteady: {
    likelyCause:
      "It has just started or stopped, keeps restarting, or the link to it is unreliable.",
    repair: "Read its log, and check that its --node address leads to this node alone.",
  },
  standbyStopped: {
    likelyCause:
      "It was elected and could not open its database, --stop acts on it too, or the link to it failed.",
    repair:
      "Read its log, and make --stop act on $LEADER alone. If the database has a fence, run `TABLE lnd_fence.status`.",
  },
  exited: {
    likelyCause:
      "It crashed, failed one of its health checks or was stopped, for example by a liveness probe.",
    repair: "Read its log, and make sure that another node runs.",
  },
  unresponsive: {
    likelyCause: "It hangs, its host is unreachable, or its machine or this one is overloaded.",
    repair: "Read its log. If it kept running, drill again when the machines are less busy.",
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
  olderRelease: {
    likelyCause:
      "An upgrade has missed a node. An older release can serve on a newer one's database, and misread it.",
    repair:
      "Install the newer release on that node, and restart it. See docs/guides/upgrade-a-cluster.md#if-an-older-node-is-elected.",
  },
  localDatabase: {
    likelyCause: "Nodes cannot share such a database, so a standby would start with other data.",
    repair: "Use db.backend=postgres on every node.",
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
      "Its leader check and shutdown take longer than --timeout, it has no such check (before lnd 0.18.3), or it has its successor's cluster.id.",
    repair: "Kill it now. Then check cluster.id and healthcheck.leader.interval.",
  },
  resumed: {
    repair:
      "Kill and restart a frozen leader. Without a fence, one that resumes can corrupt its channels.",
  },
  outlastedLease: {
    likelyCause:
      "The old leader lost its lease, and nothing stopped it before its successor served.",
    repair:
      "Check the leader's channels. Then run lnd under the watchdog and add the fence, as docs/guides/one-node-to-cluster.md describes.",
  },
  fenceUnknown: {
    likelyCause:
      "The old leader was killed just after it woke, before its database had served or refused it.",
    repair:
      "Test the fence without the watchdog, as docs/guides/drill.md#prove-the-fence describes.",
  },
  unfenced: {
    likelyCause:
      "The database has no fence, the nodes share a login, or this node's login has further rights.",
    repair:
      "Restart the leader and check its channels, because the replaced node may have overwritten one. Until the fence of docs/reference/fence.md works, run lnd under the watchdog, and never wake a frozen node.",
  },
  unfenceable: {
    likelyCause:
      "Its data is in etcd, which cannot be fenced. A watchdog stops a partitioned leader in time, but is frozen with its host and acts only after lnd has woken too.",
    repair: `Restart the leader and check its channels, because the replaced node may have overwritten one. Run lnd under the watchdog, and never wake a frozen node. Only a new node on Postgres can have the fence, because no tool moves data out of etcd.`,
  },
  inactiveChannel: {
    likelyCause:
      "The peer is offline, still dials the old leader, or keeps its connection to a frozen one. A peer can take over three minutes to reconnect.",
    repair:
      "Route the peer port (9735) to the leader, and announce that address. If it is only slow, raise --timeout.",
  },
  closedChannel: {
    likelyCause:
      "A channel was closed during the drill, which split brain can cause, or this node has an outdated database.",
    repair: "Run `lncli pendingchannels` and `lncli closedchannels` on it, and read its log.",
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
export function explainAbsence(node: Monitor, sample: Sample) {
  if (sample.error === "ENOTFOUND") {
    return {
      likelyCause: `${node.endpoint.host} does not resolve. On Kubernetes, a pod that is not ready has no DNS name by default.`,
      repair: "Correct --node, or set publishNotReadyAddresses on the headless Service.",
    };
  }
  if (sample.error === "timeout") {
    return {
      likelyCause: `It is frozen, its host is down, or ${node.endpoint.address} drops connections.`,
      repair: `Kill and restart ${node.name}, but never resume it. In a drill, --restore must do that.`,
    };
  }
  return {
    likelyCause: withHint(
      `Nothing has started it, it exits at once, or it is not at ${node.endpoint.address}.`,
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

/** Explains why an elected node does not serve yet. */
export function explainStartup({ state }: Sample) {
  if (state === "LOCKED") {
    return {
      likelyCause: "It has no wallet-unlock-password-file. It holds the leadership meanwhile.",
      repair: "Run `lncli unlock` on it or stop it, and give every node the password file.",
    };
  }
  return {
    likelyCause: "It is still starting, or waits for its database or its chain backend.",
    repair: "Read its log. If it is only slow, raise --timeout.",
  };
}

/** Explains why no election was seen in time, given the old leader's settings. */
export function explainNoElection(
  config: Readonly<Record<string, string>> | undefined,
  timeoutMs: number,
) {
  const settings = config && parseElectionOptions(config);
  if (settings !== undefined && grantedTtlMs(settings) >= timeoutMs) {
    return {
      likelyCause: "The old leader's lease outlasts --timeout.",
      repair: "Raise --timeout well above cluster.leader-session-ttl.",
    };
  }
  return {
    likelyCause:
      "A node that no --node names was elected, no standby reaches etcd, or the successor hangs while it opens its database.",
    repair:
      "Name every node. Read each standby's log, and check its route to etcd and to its database.",
  };
}
