export * from "@leaderlab/lnd-node/leader-settings";
