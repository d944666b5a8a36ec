export * from "@leaderlab/lnd-node/real-files";
