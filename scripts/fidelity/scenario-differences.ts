import type { Differences } from "./differences.ts";

/** What each runtime of a scenario or a simulation leaves out. */
export const scenarioDifferences: Differences = {
  "In memory":
    "There is no TLS, REST, client streaming or bolt. Passwords get a plain hash, so wallets are not protected, and a seed's words are useless elsewhere. An `admin` step has the server's own permissions, and etcd checks a password in no time. Postgres is a model of its locks and transactions.",
  "On sockets":
    "An etcd member exits at once after SIGTERM; in memory it keeps open streams for 7 s, as etcd does. `tableLock` is refused, because the built-in Postgres has one session.",
  Postgres:
    "Without `--real`, it starts and stops instantly, so clients never see `the database system is starting up`, and its links take no faults.",
  "With `--real`":
    "The nodes have no chain, so there are no peers, channels or payments. Faults that need a simulated clock, etcd or client are refused, and invariants that need etcd's internals are not checked. The `etcd-…` scenarios describe etcd 3.6; 3.4 has no pre-vote by default, and returns some other codes.",
  "Worst cases":
    '`timing`, TIME004 and "Your cluster" assume that lnd keeps its data in etcd, so `check` gives no TIME004 with Postgres. The search aims only a scenario\'s first fault. `check` ignores `--etcd-latency` for Compose and systemd.',
};

/** How `leaderlab check` models Kubernetes. */
export const kubernetesModel: Differences = {
  Kubelet:
    "Each probe runs once per period, from a random offset, and is cancelled at its timeout. It is not executed again: its result is the one that `check` measured for the node's state. A container that exits is restarted with a backoff of up to 5 minutes. A deleted pod runs its `preStop` hook, gets SIGTERM, and is killed after the grace period.",
  "Rolling updates":
    "A parallel StatefulSet replaces one pod and waits until it leads. Kubernetes 1.35.0 to 1.35.3 replace none while `maxUnavailable` is smaller than the set, and 1.37 replaces every standby at once. `--kubernetes` chooses the version.",
};
