export * from "@leaderlab/lnd-node/postgres";
