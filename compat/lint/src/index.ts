export * from "@leaderlab/check/lint";
