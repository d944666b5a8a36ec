export * from "@leaderlab/lnd-cluster/state";
