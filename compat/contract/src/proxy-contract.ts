export * from "@leaderlab/check/proxy-contract";
