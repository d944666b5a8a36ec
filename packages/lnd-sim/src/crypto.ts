export * from "@leaderlab/lnd-node/crypto";
