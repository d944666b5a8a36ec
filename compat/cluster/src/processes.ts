export * from "@leaderlab/lnd-cluster/processes";
