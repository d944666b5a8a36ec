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

/** Reading extra CA certificates slows down the start of every Node process, and only npm needs them. */
const offline = { NODE_EXTRA_CA_CERTS: undefined };
const online = { NODE_EXTRA_CA_CERTS: process.env["NODE_EXTRA_CA_CERTS"] };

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

/** @returns {Suite[]} */
function listCiSuites() {
  /** @type {Suite[]} */
  const suites = [];
  /** @type {(name: string, files: string[], env?: NodeJS.ProcessEnv, needsQuietMachine?: boolean) => void} */
  const add = (name, files, env = {}, needsQuietMachine = false) =>
    void suites.push({ name, files, env: { ...offline, ...tools36, ...env }, needsQuietMachine });
  const splitBrain = "test/e2e/lnd-split-brain.test.ts";
  const crashes = ["test/interop/lnd-crash.test.ts", "test/e2e/lab-crash.test.ts"];
  const members = "test/conformance/members";

  add("installed package", select(["test/installation"]), online);
  add("races", select(["test/race"]));
  add(
    "ours",
    select(["test/interop/etcd-common.test.ts", splitBrain, "test/e2e/scenarios.test.ts"]),
  );
  add("etcd 3.6", select([splitBrain]), on36);
  add("500 seeds", select(["test/simulation/sweep.slow.test.ts"]), { LEADERLAB_SEEDS: "500" });
  add("30 kills", select(crashes.slice(0, 1)), { LEADERLAB_CRASHES: "30" });
  add("25 kills", select(crashes.slice(1)), { LEADERLAB_CRASHES: "25" });
  add(
    "ours",
    select(["test/browser", "test/interop"], [...crashes, "test/interop/etcd-common.test.ts"]),
  );
  add("1000 seeds", select(["test/simulation/members/members.slow.test.ts"]), {
    LEADERLAB_SEEDS: "1000",
  });
  add("40 seeds", select(["test/simulation/planted-bugs.slow.test.ts"]), { LEADERLAB_SEEDS: "40" });
  add("20 seeds", select(["test/linearizability"]), {
    LEADERLAB_SEEDS: "20",
    LEADERLAB_OPERATIONS: "200",
  });
  add("8 seeds", select(["test/watch-guarantees"]), { LEADERLAB_SEEDS: "8" });
  add(
    "fuzzing",
    select([
      "test/fuzz",
      "packages/etcd-server/src/command/config/spoiled-configuration.slow.test.ts",
    ]),
    { LEADERLAB_INPUTS: "4000", LEADERLAB_SEED: "20261125" },
  );
  // A leader that misses a proxy's health checks is marked down, and real members have no virtual clock.
  add("proxies", select(["test/proxies"]), {}, true);

  // Every other slow file runs on ours. run-conformance.ts has the cases, and the differential test needs a real etcd.
  const listed = new Set(suites.flatMap(({ files }) => files));
  const others = [
    "test/conformance/etcd-cases.slow.test.ts",
    "test/conformance/differential.slow.test.ts",
  ];
  const remaining = select(["test/tooling", "."], others).filter(
    (file) => isSlow(file) && !listed.has(file),
  );
  add("ours", remaining);

  add("etcd 3.6", selectEtcdTests([members]), on36, true);
  // With the interop tests on ours, snapshots.test.ts has already compared ours with 3.6.
  const on36Except = [members, "test/interop/snapshots.test.ts"];
  add("etcd 3.6", selectEtcdTests(["test/interop", "test/conformance"], on36Except), on36);
  // A real etcd must pass too, which shows that the checkers raise no false alarms.
  add("etcd 3.6", select(["test/linearizability", "test/watch-guarantees"]), {
    ...on36,
    LEADERLAB_SEEDS: "3",
  });
  add("etcd 3.4", selectEtcdTests(["test/conformance"]), on34);
  const etcdctl = select(["test/interop"]).filter((file) => file.includes("/etcdctl"));
  add("etcdctl 3.4", etcdctl, { LEADERLAB_ETCDCTL: "etcdctl" });
  return suites;
}

/**
 * Repeats on the real etcds what `.ci/run` proves on ours. Other projects' clients need Java and
 * Python packages, so only `.ci/run` has them.
 * @returns {Suite[]}
 */
function listNightlySuites() {
  const clients = ["go-clients", "java-client", "patroni", "python-clients"];
  const except = clients.map((name) => `test/interop/${name}.test.ts`);
  return [
    { name: "etcd 3.6", files: selectEtcdTests(["test/e2e"]), env: on36 },
    { name: "etcd 3.4", files: selectEtcdTests(["test/e2e", "test/interop"], except), env: on34 },
  ];
}

/** The lists that `run-tests.mjs --suites` takes. */
export const suiteLists = { ci: listCiSuites, nightly: listNightlySuites };
