export * from "@leaderlab/check/visible-text";
