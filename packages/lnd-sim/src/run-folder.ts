export * from "@leaderlab/lnd-node/run-folder";
