export * from "@leaderlab/lnd-node/node-variables";
