export * from "@leaderlab/experiments/predict";
