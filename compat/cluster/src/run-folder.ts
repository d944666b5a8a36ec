export { createRunFolder, removeRunFolders } from "@leaderlab/lnd-sim/run-folder";
