export * from "@leaderlab/check/report";
