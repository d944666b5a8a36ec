export * from "@leaderlab/check/scripts";
