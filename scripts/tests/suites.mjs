// The suites that `.ci/run` runs after `npm test`, and those of the nightly workflow. They share one
// queue in the order given here, so the longest come first and no core idles at the end.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../install.mjs";
import { isSlow, selectFiles } from "./find-files.mjs";

/**
 * @typedef {object} Suite Test files, and the variables that they run with.
 * @property {string} name
 * @property {string[]} files
 * @property {NodeJS.ProcessEnv} env
 * @property {boolean} [needsQuietMachine] Whether it has to wait until the other suites have ended.
 */

/** @param {string} name */
const part = (name) => join(root, ".cache", "parts", name);
const tools36 = {
  LEADERLAB_ETCD36: part("etcd"),
  LEADERLAB_ETCDCTL: part("etcdctl"),
  LEADERLAB_ETCDUTL: part("etcdutl"),
};
const on36 = { ...tools36, LEADERLAB_TEST_ETCD: part("etcd") };
/** Debian's and Ubuntu's etcd. */
const on34 = { ...tools36, LEADERLAB_TEST_ETCD: "etcd", LEADERLAB_ETCDCTL: "etcdctl" };

/** @param {string} path */
const fromRoot = (path) => join(root, path);
/** @type {(paths: string[], except?: string[]) => string[]} */
const select = (paths, except = []) => selectFiles(paths.map(fromRoot), except.map(fromRoot));

/**
 * Returns the files whose result depends on the etcd under test. It leaves out the conformance
 * cases, which run-conformance.ts runs on every etcd, and two files that always use the same one.
 * @param {string[]} paths
 * @param {string[]} except
 */
function selectEtcdTests(paths, except = []) {
  return select(paths, except)
    .filter((file) => !/etcd-(cases|common|command-lines)/.test(file))
    .filter((file) =>
      /etcd-target|default-etcd|real-etcds/.test(readFileSync(join(root, file), "utf8")),
    );
}

/**
 * Creates a suite that has etcd 3.6's programs. It lacks the machine's extra CA certificates, which
 * slow down the start of every Node process, and which only npm needs.
 * @type {(name: string, files: string[], env?: NodeJS.ProcessEnv) => Suite}
 */
const suite = (name, files, env = {}) => ({
  name,
  files,
  env: { NODE_EXTRA_CA_CERTS: undefined, ...tools36, ...env },
});

const splitBrain = "test/e2e/lnd-split-brain.test.ts";
const etcdSuite = "test/interop/etcd-common.test.ts";
const nodeCrashes = "test/interop/lnd-crash.test.ts";
const proxyFailovers = "packages/cluster/src/cluster/proxy-failovers.slow.test.ts";
const raceMistakes = "test/race/usual-mistakes.test.ts";
const members = "test/conformance/members";
const checkers = ["test/linearizability", "test/watch-guarantees"];

/** Lists the slow files that run early or with their own variables. */
function listLongSuites() {
  const { NODE_EXTRA_CA_CERTS } = process.env;
  const spoiledConfig =
    "packages/etcd-server/src/command/config/spoiled-configuration.slow.test.ts";
  return [
    suite("installed", select(["test/installation"]), { NODE_EXTRA_CA_CERTS }),
    suite("ours", select(["test/platforms"])),
    suite(
      "ours",
      select(["test/race", etcdSuite, splitBrain, "test/e2e/scenarios.test.ts"], [raceMistakes]),
    ),
    suite("500 seeds", select(["test/simulation/sweep.slow.test.ts"]), { LEADERLAB_SEEDS: "500" }),
    suite("30 kills", select([nodeCrashes]), { LEADERLAB_CRASHES: "30" }),
    suite("25 kills", select(["test/e2e/lab-crash.test.ts"]), { LEADERLAB_CRASHES: "25" }),
    suite(
      "ours",
      select(["test/browser", "test/interop", "test/tooling"], [nodeCrashes, etcdSuite]).filter(
        isSlow,
      ),
    ),
    suite("1000 seeds", select(["test/simulation/members/members.slow.test.ts"]), {
      LEADERLAB_SEEDS: "1000",
    }),
    suite("40 seeds", select(["test/simulation/planted-bugs.slow.test.ts"]), {
      LEADERLAB_SEEDS: "40",
    }),
    suite("20 seeds", select(["test/linearizability"]), {
      LEADERLAB_SEEDS: "20",
      LEADERLAB_OPERATIONS: "200",
    }),
    suite("8 seeds", select(["test/watch-guarantees"]), { LEADERLAB_SEEDS: "8" }),
    suite("fuzzing", select(["test/fuzz", spoiledConfig]), {
      LEADERLAB_INPUTS: "4000",
      LEADERLAB_SEED: "20261125",
    }),
    // On a busy machine a leader can miss a proxy's health checks, and is then marked down.
    { ...suite("ours", select(["test/proxies"])), needsQuietMachine: true },
    // This test's clients and nodes share an event loop, so a busy machine stretches every takeover.
    { ...suite("ours", select([proxyFailovers])), needsQuietMachine: true },
    // Eight races share an event loop, and their workers time out after as little as 0.3 s.
    { ...suite("ours", select([raceMistakes])), needsQuietMachine: true },
  ];
}

function listRealEtcdSuites() {
  // On ours, snapshots.test.ts already compares with 3.6.
  const except = [members, "test/interop/snapshots.test.ts"];
  const etcdctl = select(["test/interop"]).filter((file) => file.includes("/etcdctl"));
  return [
    suite(
      "etcd 3.6",
      selectEtcdTests([splitBrain, "test/interop", "test/conformance"], except),
      on36,
    ),
    // A real etcd must pass too, which shows that the checkers raise no false alarms.
    suite("etcd 3.6", select(checkers), { ...on36, LEADERLAB_SEEDS: "3" }),
    // Real members have no virtual clock.
    { ...suite("etcd 3.6", selectEtcdTests([members]), on36), needsQuietMachine: true },
    suite("etcd 3.4", selectEtcdTests(["test/conformance"]), on34),
    suite("etcdctl 3.4", etcdctl, { LEADERLAB_ETCDCTL: "etcdctl" }),
  ];
}

/** @returns {Suite[]} */
function listCiSuites() {
  const long = listLongSuites();
  const listed = new Set(long.flatMap(({ files }) => files));
  // `.ci/run` runs the conformance cases with run-conformance.ts, and the differential test runs on the real etcds.
  const except = ["etcd-cases", "differential"].map(
    (name) => `test/conformance/${name}.slow.test.ts`,
  );
  const remaining = select(["."], except).filter((file) => isSlow(file) && !listed.has(file));
  return [...long, ...listRealEtcdSuites(), suite("ours", remaining)];
}

/**
 * Repeats on the real etcds what `.ci/run` proves on ours. Other projects' clients need Java and
 * Python packages, so only `.ci/run` has them.
 * @returns {Suite[]}
 */
function listNightlySuites() {
  const clients = ["go-clients", "java-client", "patroni", "python-clients"];
  const except = clients.map((name) => `test/interop/${name}.test.ts`);
  const realRuns = ["real-runtime", "real-endings", "compare"].map(
    (name) => `test/e2e/${name}.test.ts`,
  );
  return [
    suite("etcd 3.6", selectEtcdTests(["test/e2e"], [splitBrain]), on36),
    suite(
      "etcd 3.4",
      [...selectEtcdTests(["test/e2e", "test/interop"], except), ...select(realRuns)],
      on34,
    ),
  ];
}

/** The lists that `run-tests.mjs --suites` takes. */
export const suiteLists = { ci: listCiSuites, nightly: listNightlySuites };
