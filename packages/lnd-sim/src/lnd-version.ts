export * from "@leaderlab/lnd-node/lnd-version";
