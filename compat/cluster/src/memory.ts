export * from "@leaderlab/experiments/memory";
export * from "@leaderlab/lnd-cluster/memory";
