export * from "@leaderlab/check";
