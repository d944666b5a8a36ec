export * from "@leaderlab/lnd-node/macaroon";
