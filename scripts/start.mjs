// `npm start` installs and builds whatever is missing, then runs the playground in the same
// process.
import { build } from "./build.mjs";
import { ensureInstalled, requireNode } from "./install.mjs";

requireNode();
ensureInstalled("run");
await build();
process.argv.splice(2, 0, "up", ...chooseProxyFlags());
await import("../apps/cli/bin/leaderlab.js");

/** Adds the proxy, so that an app follows the leader. A stored lab keeps its own settings. */
function chooseProxyFlags() {
  const flags = process.argv.slice(2).join(" ");
  if (/--(dir|proxy|nodes[ =]0)\b/.test(flags)) return [];
  return /--(rpc|rest)-port[ =]/.test(flags) ? ["--proxy-ports", "0,0,0"] : ["--proxy"];
}
