import type { Rule } from "../../model/rule.ts";

/** The rules about the links between a node and a leader that serves clients. */
export const routeRules = {
  ROUTE003: {
    family: "route",
    severity: "error",
    title: "nodes that are not in one election",
    reason:
      "A node campaigns under db.etcd.namespace followed by cluster.etcd-election-prefix, at the etcd in db.etcd.host. Nodes that differ in any of these each win their own election, and a node without cluster.enable-leader-election does not wait at all (split brain). A node that cannot reach etcd, because of a wrong name, port or TLS setting or a NetworkPolicy, never leads.",
    advice: "Enable the election on every node, with the same etcd, namespace and prefix.",
    example: {
      wrong: "--cluster.etcd-election-prefix=/lnd/$(POD_NAME)/",
      right: "--cluster.etcd-election-prefix=/lnd/",
    },
  },
  ROUTE004: {
    family: "route",
    severity: "error",
    title: "nodes that do not share one database",
    reason:
      "The election only decides which node runs. The wallet and the channels are in the database, so a new leader with a database of its own is a different Lightning node, or one with outdated channel state. The default backend, bolt, is a local file, and so is sqlite. The read-only Services of a CloudNativePG Cluster lead to replicas, which refuse writes.",
    advice: "Set db.backend to postgres or etcd, with the same database and network on every node.",
    example: {
      wrong: "db.backend=bolt",
      right: "db.backend=postgres\ndb.postgres.dsn=postgres://lnd@postgres:5432/lnd",
    },
  },
  ROUTE005: {
    family: "route",
    severity: "error",
    title: "nothing unlocks a new leader",
    reason:
      "A node opens its wallet only after it has won the election, which can be days after it started. It then stays LOCKED, and keeps the leadership, until it gets the password. An unlocker must therefore still be running at a later failover. lnd exits at startup if its password file does not exist.",
    advice: "Set wallet-unlock-password-file on every node, and mount the password at that path.",
    example: {
      wrong: "postStart: {exec: {command: [sh, -c, 'lncli unlock --stdin < /wallet/password']}}",
      right: "--wallet-unlock-password-file=/wallet/password",
    },
  },
  ROUTE006: {
    family: "route",
    severity: "warning",
    title: "a certificate that clients reject after a failover",
    reason:
      "lnd's clients trust one self-signed tls.cert. A node that is not given a certificate and its key generates its own, so clients that trust the old leader's reject the new leader's. So does a client that dials a name which the certificate lacks.",
    advice:
      "Mount the same tls.cert and tls.key on every node, issued for the name that clients dial.",
    example: {
      wrong: "--tlsextradomain=lnd",
      right: "--tlscertpath=/tls/tls.crt --tlskeypath=/tls/tls.key",
    },
  },
} as const satisfies Record<string, Rule>;
