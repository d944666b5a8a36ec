import type { Differences } from "./differences.ts";

/** Where our etcd differs from etcd 3.6.16, on purpose or because something is missing. */
export const etcdDifferences: Differences = {
  "etcd 3.7":
    "Like etcd 3.6, the server refuses `RangeStream`, which `etcdctl get --stream` calls.",
  Storage:
    "Data is in memory, so a kill loses every change since the start. A real etcd's data directory can be loaded, and is never modified. It is refused if that etcd was killed with changes only in its WAL.",
  Quota: "Node's heap caps the database, at 2.8 GiB with a heap of 4 GiB.",
  "One member": "It leads from the start, and refuses a second voter and MemberPromote.",
  "Several members":
    "They share one process and have no peer ports. `--name`, `--initial-cluster`, Unix sockets and the removal of the last voter are refused.",
  "Extra limits":
    "A member refuses requests while 100,000 writes or 256 MiB are in progress. Transactions nest at most 256 deep.",
  Authentication: "RSA keys for JWT need 2048 bits.",
  Configuration:
    "`etcd gateway`, `etcd grpc-proxy`, an `--initial-cluster` with several members, and `--log-outputs=systemd/journal` are refused.",
};

/** Where `leaderlab/election` differs from Go's `clientv3/concurrency`. */
export const electionDifferences: Differences = {
  Waiting:
    "A campaign or a lock ends with its session, whereas Go's can be won without a key. The simulated lnd, and etcd's election and lock services, behave as Go does.",
  "Broken members": "The client requires a leader and sends pings. Go's does neither by default.",
};
