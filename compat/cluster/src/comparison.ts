export * from "@leaderlab/experiments/comparison";
