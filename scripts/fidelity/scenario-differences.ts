import type { Differences } from "./differences.ts";

/** What each runtime of a scenario or a simulation leaves out. */
export const scenarioDifferences: Differences = {
  "In memory":
    "There is no TLS, REST, client streaming or bolt, and Postgres is only a model of its locks and transactions.",
  "On sockets":
    "`advance` does not run etcd's own timers in a healthy cluster, so auth tokens do not expire. The fault `tableLock` is refused, except in a stored lab.",
  etcd: "Without `--real`, `etcdFlags` may set only `--auth-token-ttl`, `--quota-backend-bytes` and `--max-txn-ops`. With an external etcd, `etcdFlags`, `admin` steps and signals to `etcd` are refused.",
  Postgres:
    "Without `--real`, it starts and stops instantly, so clients never see `the database system is starting up`.",
  "With `--real`":
    "The nodes have no chain, so there are no peers, channels or payments. The safeguards `fence`, `watchdog` and `handover` are refused. So are the faults `clockDrift`, `rpcDelay`, `rpcError`, `loss`, `reorder` and `duplicate`, faults on a scripted etcd client's link, and the events `deposedWrite`, `knobsTurned` and `stoodStill`. A scenario cannot have more than 20 nodes, another `lndVersion` than the binary's, or flags that could name a file or address outside the run.",
  "Worst cases":
    '`timing`, `check` and "Your cluster" assume that Postgres is nearby and stays reachable. `check` assumes the takeover of a new node without channels, and simulates rollouts with the data in etcd. The search for the worst moment moves only a scenario\'s first fault. "Your cluster" assumes that a probe is right if it cannot run it.',
};

/** How `leaderlab check` models Kubernetes. */
export const kubernetesModel: Differences = {
  Kubelet:
    "The simulated kubelet is never short of CPU. An overloaded real one restarts containers late, can time out a healthy leader's probe, and keeps a frozen leader ready for longer.",
  Services:
    "Clients connect through kube-proxy, which sends them to a terminating leader for as long as it is ready. An Ingress controller may drop that leader at once, so a `preStop` hook can then add to the outage.",
  "Not simulated":
    "Scheduling, image pulls, volumes and init containers take no time. A lost machine is simulated as a kill of its pod.",
};
