export * from "@leaderlab/experiments/fault-profiles";
