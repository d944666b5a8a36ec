export * from "@leaderlab/check/generate";
