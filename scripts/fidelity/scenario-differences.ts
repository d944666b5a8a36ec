import type { Differences } from "./differences.ts";

/** What each runtime of a scenario or a simulation leaves out. */
export const scenarioDifferences: Differences = {
  "In memory":
    "There is no TLS, REST, client streaming or bolt. Passwords get a plain hash, so wallets are not protected, and a seed's words are useless elsewhere. An `admin` step has the server's own permissions, and etcd checks a password in no time. Postgres is a model of its locks and transactions.",
  "The simulated network":
    "Its latency is 0.5 ± 0.25 ms each way, unless you pass `startCluster` the option `network`. Up to a latency of 1 ms, a keep-alive on an idle connection without faults is answered at once.",
  "On sockets":
    "When `advance` fast-forwards a healthy cluster, etcd's own timers do not run, so auth tokens do not expire and no progress notifications are sent. An etcd member exits at once after SIGTERM; in memory it keeps open streams for 7 s, as etcd does. `tableLock` is refused, except in a stored lab, because PGlite has one session.",
  etcd: "Without `--real`, `etcdFlags` may set only `--auth-token-ttl`, `--quota-backend-bytes` and `--max-txn-ops`. With an external etcd, `etcdFlags`, `admin` steps and signals to `etcd` are refused.",
  Postgres:
    "Without `--real`, it starts and stops instantly, so clients never see `the database system is starting up`.",
  "With `--real`":
    "The nodes have no chain, so there are no peers, channels or payments. Also refused are `fence`, `watchdog`, `handover`, `clockDrift`, `rpcDelay`, `rpcError`, `loss`, `reorder`, `duplicate`, faults on the link of a scripted etcd client, patterns for `deposedWrite`, `knobsTurned` and `stoodStill`, more than 20 nodes, an `lndVersion` other than the binary's, and flags that could name a file, address or network outside the run. Only the [invariants](reference/scenario-results.md#invariants) about the election's order and the proxy are checked. The `etcd-…` scenarios describe etcd 3.6; 3.4 has no pre-vote by default, and returns some other codes.",
  "With `--compare`":
    "The simulated runs allow up to 4.2 s for key derivation, and 2 s for a process's start. A slower machine shows as a difference in every takeover.",
  "Worst cases":
    '`timing`, `check` and "Your cluster" assume that Postgres is nearby and stays reachable. `check` assumes the takeover of a new node without channels, and simulates rollouts with the data in etcd. The search for the worst moment moves only a scenario\'s first fault.',
  "Your cluster":
    "In its runs, a node that exits is restarted, and an invoice goes to the next ready node every 2 s. A probe that `check` cannot run is assumed to be right.",
};

/** How `leaderlab check` models Kubernetes. */
export const kubernetesModel: Differences = {
  Kubelet:
    "Each probe runs once per period, from a random offset. It is not executed again: its result is the one that `check` measured for the node's state. A liveness probe whose program cannot start restarts nothing.",
  "Hung probes":
    "An exec probe that times out lasts until its children have closed their output, for up to 2 minutes more. A Compose healthcheck or a `--command` is assumed to end at its timeout.",
  Services:
    "Clients connect through kube-proxy, which sends them to a terminating leader for as long as it is ready and no other pod is. An Ingress controller or load balancer that reads the endpoints itself may drop that leader at once, so a `preStop` hook can then add to the outage.",
  "Overloaded machines":
    "The model's kubelet is never short of CPU. An overloaded real one restarts containers late, can time out a healthy leader's probe, and keeps a frozen leader ready for longer. While no pod is ready, a disruption budget can refuse the leader's eviction.",
  "Not simulated":
    "Scheduling, image pulls, volumes and init containers take no time. Nothing scales a workload, and a lost machine is simulated as a kill of its pod, whatever its tolerations. `check` names each scheduling constraint, hook and traffic policy that it leaves out.",
  "Rolling updates":
    "If only the leader is ready, a parallel StatefulSet replaces one pod and waits until it leads. Kubernetes 1.35.0 to 1.35.3 replace none while `maxUnavailable` is smaller than the set, and 1.37 replaces every standby at once. The result is that of the worst leader.",
};
