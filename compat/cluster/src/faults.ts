export * from "@leaderlab/lnd-cluster/faults";
