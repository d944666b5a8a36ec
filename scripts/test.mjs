// `npm test`: installs and builds what is missing, then checks style and types and runs every test that needs nothing
// but npm, and not long. `node scripts/test.mjs FOLDER|FILE …` runs those tests only, `--wide` those that need more or take
// long.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { build } from "./build.mjs";
import { ensureInstalled, requireNode, root } from "./install.mjs";

const runner = "scripts/run-tests.mjs";
const places = [
  "packages",
  "apps",
  "test/tidy.test.ts",
  "test/fidelity.test.ts",
  "test/rules.test.ts",
  "test/docs.test.ts",
  "test/opening-run.test.ts",
  "test/package.test.ts",
  "test/conformance",
  "test/simulation",
  "test/embedding",
  "test/linearizability",
  "test/compatibility",
];
/** Files in these places that take over 4 s or so. `npm run test:wide` runs them, and `npm test` with LEADERLAB_THOROUGH=1, as in .ci/run. */
const takeLong = [
  "apps/cli/src/check/check.slow.test.ts",
  "apps/cli/src/commands/servers.slow.test.ts",
  "apps/cli/src/lncli/in-cluster.slow.test.ts",
  "apps/cli/src/race/race.slow.test.ts",
  "apps/cli/src/sim/sim.slow.test.ts",
  "apps/playground-page/src/lessons/lessons.slow.test.ts",
  "apps/playground-page/src/night/study-night.slow.test.ts",
  "packages/check/src/contracts/probe-contract.slow.test.ts",
  "packages/check/src/check/lint-file.property.slow.test.ts",
  "packages/check/src/check/people-files.slow.test.ts",
  "packages/check/src/play/kubernetes/rollouts.slow.test.ts",
  "packages/check/src/play/lab/held-lab.slow.test.ts",
  "packages/check/src/play/lab/played-node.slow.test.ts",
  "packages/check/src/play/over-time/probe-over-time.slow.test.ts",
  "packages/check/src/play/run/truth-table.slow.test.ts",
  "packages/check/src/play/scripts/real-shell/exec-sandbox.slow.test.ts",
  "packages/cluster/src/clients/clients.slow.test.ts",
  "packages/cluster/src/cluster/cluster.slow.test.ts",
  "packages/cluster/src/cluster/deposed-write.slow.test.ts",
  "packages/cluster/src/cluster/invoice-failover.slow.test.ts",
  "packages/cluster/src/links/http2/grpc-filter.slow.test.ts",
  "packages/cluster/src/runtimes/memory/cut-off-leader.slow.test.ts",
  "packages/cluster/src/runtimes/memory/simulated-faults.slow.test.ts",
  "packages/cluster/src/database/postgres.slow.test.ts",
  "packages/cluster/src/cluster/memory-proxy.slow.test.ts",
  "packages/cluster/src/cluster/proxy-failovers.slow.test.ts",
  "packages/cluster/src/lightning/satoshis.slow.test.ts",
  "packages/cluster/src/scenarios/named-scenarios.slow.test.ts",
  "packages/cluster/src/simulation/proxy-simulation.slow.test.ts",
  "packages/cluster/src/simulation/revision.slow.test.ts",
  "packages/cluster/src/simulation/simulate.slow.test.ts",
  "packages/cluster/src/runtimes/sockets/sockets-faults.slow.test.ts",
  "packages/etcd-server/src/api/auth/bcrypt-passwords.slow.test.ts",
  "packages/etcd-server/src/command/config/spoiled-configuration.slow.test.ts",
  "packages/etcd-server/src/command/recorded-command-lines.slow.test.ts",
  "packages/etcd-server/src/command/listen-addresses.slow.test.ts",
  "packages/etcd-server/src/server/slow-watcher.slow.test.ts",
  "packages/lncli/src/channels.slow.test.ts",
  "packages/lncli/src/dialogues.slow.test.ts",
  "packages/lnd-node/src/db/postgres-store.slow.test.ts",
  "packages/lnd-sim/src/embedded/start-lnd.slow.test.ts",
  "packages/proto/src/schema-codec.slow.test.ts",
  "test/conformance/differential.slow.test.ts",
  "test/conformance/etcd-cases.slow.test.ts",
  "test/conformance/json-replies.slow.test.ts",
  "test/conformance/keepalive.slow.test.ts",
  "test/conformance/lnd-channels.slow.test.ts",
  "test/conformance/lnd-clients.slow.test.ts",
  "test/conformance/lnd-fuzz.slow.test.ts",
  "test/conformance/lnd-lightning.slow.test.ts",
  "test/conformance/lnd-replies.slow.test.ts",
  "test/conformance/lnd-rest.slow.test.ts",
  "test/conformance/lnd-traffic.slow.test.ts",
  "test/conformance/members/members.slow.test.ts",
  "test/conformance/metrics.slow.test.ts",
  "test/embedding",
  "test/linearizability",
  "test/race",
  "test/simulation/bundles.slow.test.ts",
  "test/simulation/determinism.slow.test.ts",
  "test/simulation/members/planted-member-bugs.slow.test.ts",
  "test/simulation/planted-bugs.slow.test.ts",
  "test/simulation/raft-rules.slow.test.ts",
  "test/simulation/sweep.slow.test.ts",
  "test/simulation/timing.slow.test.ts",
];
/** Further places, run with those that take long. */
const wider = ["test/watch-guarantees", "test/fuzz", "test/e2e"];
const needMore = ["test/conformance", "test/interop", "test/installation", "test/browser"];

requireNode();
ensureInstalled();
await build();
const asked = process.argv.slice(2);
if (asked.length === 0) {
  check("style", "@biomejs/biome", "bin/biome", ["check", "--error-on-warnings", "."]);
  for (const project of ["tsconfig.json", "apps/playground-page/tsconfig.web.json"]) {
    check("types", "typescript", "bin/tsc", ["--checkers", "1", "-p", project]);
  }
}
runTests();

function runTests() {
  if (asked[0] === "--wide") return run("tests", [runner, ...needMore, ...takeLong, ...wider]);
  if (asked.length > 0) return run("tests", [runner, ...asked]);
  if (process.env.LEADERLAB_THOROUGH === "1") return run("tests", [runner, ...places, ...wider]);
  const leftOut = [process.env.LEADERLAB_LEAVE_OUT ?? "", ...takeLong].join(" ");
  run("tests", [runner, ...places], { LEADERLAB_LEAVE_OUT: leftOut });
  console.log(`${takeLong.length} places that take long are left to \`npm run test:wide\``);
}

/** Runs a development tool by its file, without a shell or the PATH. */
function check(what, packageName, file, args) {
  run(what, [join(root, "node_modules", packageName, file), ...args]);
}

function run(what, args, variables = {}) {
  const options = { cwd: root, stdio: "inherit", env: { ...process.env, ...variables } };
  const { status, signal } = spawnSync(process.execPath, args, options);
  if (status === 0) return;
  console.error(`npm test: ${what} failed${signal ? ` (${signal})` : ""}`);
  process.exit(status ?? 1);
}
