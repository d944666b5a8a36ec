import { startCluster } from "leaderlab/cluster";

const cluster = await startCluster({ runtime: "memory", seed: 7, nodes: 3, sessionTtlSeconds: 30 });
await cluster.advance("1m"); // A minute passes at once.
await cluster.link("lnd-1", "etcd").partition();
await cluster.advance("5m");
console.log(cluster.timeline.events.filter(({ kind }) => kind === "windowClosed"));
await cluster.stop();
