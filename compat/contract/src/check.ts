export * from "@leaderlab/check/check";
