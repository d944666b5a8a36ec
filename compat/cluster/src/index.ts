export * from "@leaderlab/experiments";
export * from "@leaderlab/lnd-cluster";
export * from "./timing.ts";
