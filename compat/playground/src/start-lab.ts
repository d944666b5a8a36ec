export { startLab } from "@leaderlab/lab";
