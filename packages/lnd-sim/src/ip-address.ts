export * from "@leaderlab/lnd-node/ip-address";
