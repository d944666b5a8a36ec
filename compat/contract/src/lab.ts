export * from "@leaderlab/check/lab";
