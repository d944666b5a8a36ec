export * from "@leaderlab/check/judge";
