// Exits if this Node is too old, which would otherwise fail with a syntax error in the bundle.
const { engines } = require("../../../package.json");

const minMajor = Number(engines.node.replace(">=", ""));
if (Number.parseInt(process.versions.node, 10) < minMajor) {
  console.error(
    `leaderlab needs Node ${minMajor} or newer, but this is Node ${process.versions.node}. Install it from https://nodejs.org.`,
  );
  process.exit(1);
}
