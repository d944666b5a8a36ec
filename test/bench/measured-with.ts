import { version } from "../../apps/cli/src/process/version.ts";

/** Names the release and the runtime that a published figure comes from. */
export const measuredWith = `leaderlab ${version} and Node ${process.versions.node}`;
