export * from "@leaderlab/lnd-node/clean-path";
