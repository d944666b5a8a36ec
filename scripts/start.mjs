// `npm start` installs and builds whatever is missing, then runs the playground in the same
// process.
import { buildLab } from "./build.mjs";
import { ensureInstalled } from "./install.mjs";

const flags = process.argv.slice(2).join(" ");

ensureInstalled("run");
await buildLab();
process.argv.splice(2, 0, "up", ...chooseProxyFlags());
await import("../apps/cli/bin/leaderlab.js");

/** Adds the proxy, so that an app follows the leader. A stored lab keeps its own settings. */
function chooseProxyFlags() {
  if (/--(dir|proxy|nodes[ =]0)\b/.test(flags)) return [];
  return /--(rpc|rest)-port[ =]/.test(flags) ? ["--proxy-ports", "0,0,0"] : ["--proxy"];
}
