export * from "@leaderlab/check/run";
