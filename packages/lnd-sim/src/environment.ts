export * from "@leaderlab/lnd-node/environment";
