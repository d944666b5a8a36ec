export * from "@leaderlab/experiments/scenarios";
