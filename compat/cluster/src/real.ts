export * from "@leaderlab/experiments/real";
