export { RealRunError } from "./programs/real-run-error.ts";
export { RealLab } from "./real-lab.ts";
