export * from "@leaderlab/lnd-cluster/links";
