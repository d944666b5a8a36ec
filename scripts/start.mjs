// `npm start` installs and builds whatever is missing, then runs the playground in the same
// process.
import { build } from "./build.mjs";
import { ensureInstalled, requireNode } from "./install.mjs";

requireNode();
ensureInstalled("run");
await build();
process.argv.splice(2, 0, "up");
await import("../apps/cli/bin/leaderlab.js");
