export * from "@leaderlab/check/near-names";
