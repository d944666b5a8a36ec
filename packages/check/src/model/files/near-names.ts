export { nearest } from "@leaderlab/options";
