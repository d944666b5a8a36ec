export * from "@leaderlab/experiments/worst-case";
