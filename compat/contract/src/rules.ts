export * from "@leaderlab/check/rules";
