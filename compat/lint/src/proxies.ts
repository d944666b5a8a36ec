export * from "@leaderlab/check/proxies";
