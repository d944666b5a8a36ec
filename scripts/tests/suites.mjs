// What `.ci/run` runs: the gate, which follows `npm test`, and the areas of `.ci/run --full`. The
// suites of a list share one queue in the order given here, so the longest come first.
import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { root } from "../install.mjs";
import { isSlow, selectFiles } from "./find-files.mjs";

/**
 * @typedef {object} Suite Test files, and the variables that they run with.
 * @property {string} name
 * @property {string[]} files
 * @property {NodeJS.ProcessEnv} env
 * @property {boolean} [needsQuietMachine] Whether it has to wait until the other suites have ended.
 */

/** @type {(paths: string[], except?: string[]) => string[]} */
const select = (paths, except = []) => selectFiles(paths.map(fromRoot), except.map(fromRoot));
/** @param {string} path */
const fromRoot = (path) => join(root, path);
/** @type {(folder: string, names: string) => string[]} */
const named = (folder, names) => names.split(/\s+/).map((name) => `${folder}/${name}.test.ts`);
/** @type {(pattern: RegExp) => (file: string) => boolean} */
const mentions = (pattern) => (file) => pattern.test(readFileSync(fromRoot(file), "utf8"));

/**
 * Creates a suite without the machine's extra CA certificates, which slow down the start of every
 * Node process, and which only npm needs.
 * @type {(name: string, paths: string[], env?: NodeJS.ProcessEnv) => Suite}
 */
const suite = (name, paths, env = {}) => ({
  name,
  files: select(paths),
  env: { NODE_EXTRA_CA_CERTS: undefined, ...env },
});
/** @type {typeof suite} */
const quietSuite = (...args) => ({ ...suite(...args), needsQuietMachine: true });
/** @type {(count: number, paths: string[], env?: NodeJS.ProcessEnv) => Suite} */
const seeds = (count, paths, env) =>
  suite(`${count} seeds`, paths, { LEADERLAB_SEEDS: String(count), ...env });
/** @type {(count: number, paths: string[]) => Suite} */
const kills = (count, paths) =>
  suite(`${count} kills`, paths, { LEADERLAB_CRASHES: String(count) });

const forNpm = { NODE_EXTRA_CA_CERTS: process.env["NODE_EXTRA_CA_CERTS"] };
const tools36 = {
  LEADERLAB_ETCD36: fromRoot(".cache/parts/etcd"),
  LEADERLAB_ETCDCTL: fromRoot(".cache/parts/etcdctl"),
  LEADERLAB_ETCDUTL: fromRoot(".cache/parts/etcdutl"),
};
const on36 = { LEADERLAB_TEST_ETCD: tools36.LEADERLAB_ETCD36 };
/** Debian's and Ubuntu's etcd. */
const on34 = { LEADERLAB_TEST_ETCD: "etcd" };

const checkCommand = named("test/e2e", "check");
const nodeCrashes = named("test/interop", "lnd-crash");
const labCrashes = named("test/e2e", "lab-crash");
const labSequences = named("test/embedding", "lab-sequences");
const sweep = named("test/simulation", "sweep.slow");
const memberSweep = named("test/simulation/members", "members.slow");

/**
 * The gate costs about 3.5 times the CPU time of `npm test`, so make room before you add to it.
 * None of its tests may need a quiet machine.
 */
function listGate() {
  const costlyOrInRealTime = [
    ...named(
      "packages/check/core/src/pipeline",
      "people-files.slow entry-links.slow lint-file.property.slow includes.slow scripts-in-context.slow",
    ),
    ...named("packages/check/lint/src", "rules/advice.slow"),
    ...named(
      "apps/cli/src",
      "race/race.slow scenario/scenario.slow timing/timing-and-check.slow timing/timing-report.slow",
    ),
    ...named("apps/page/src", "lessons/lessons.slow"),
    ...named("packages/etcd/server/src", "server/slow-watcher.slow"),
    ...named(
      "packages/cluster/experiments/src",
      `comparison/predict.slow scenarios/satoshis.slow scenarios/steps.slow scenarios/lnd-incidents.slow
       timing/bounds.slow timing/abridged-search.slow`,
    ),
    ...named("packages/lab/core/src", "nodes/describe-lab-network.slow"),
    ...named("packages/lnd/lightning/src", "server/restart.slow versions/behaviour-changes.slow"),
    ...named("packages/lnd/node/src", "db/postgres-store.slow"),
    ...named("packages/shared/proto/src", "codec/schema-codec.slow"),
    ...named(
      "packages/tools/race/src",
      "start-race.slow live/live-harness.slow schedule/false-passes.slow",
    ),
    ...named(
      "packages/cluster/core/src",
      `cluster/cluster.slow cluster/cluster-defaults.slow cluster/counterparty.slow
       cluster/deposed-write.slow cluster/invoice-failover.slow cluster/proxy-failovers.slow
       database/postgres.slow runtimes/sockets/sockets-faults.slow`,
    ),
  ];
  const needRealEtcd = named("test/conformance", "differential.slow keepalive.slow");
  const costlyConformance = named(
    "test/conformance",
    `incidents/incidents.slow members/members.slow stream-ends/stream-ends.slow lnd-clients.slow
     lnd-fuzz.slow lnd-traffic.slow metrics.slow kubernetes/manifests.slow kubernetes/frozen-probes.slow
     kubernetes/written-probes.slow stream-ends/final-messages.slow channel-incidents/fence.slow`,
  );
  const leftOut = [...costlyOrInRealTime, ...needRealEtcd, ...costlyConformance];
  return [
    suite("", named("test/installation", "examples"), forNpm),
    // These are the first labs of the covering array. The cluster-soak area runs all of them.
    seeds(3, labSequences),
    suite("etcd 3.6", named("test/interop", "watchdog"), { ...tools36, ...on36 }),
    suite(
      "etcdctl 3.6",
      named(
        "test/interop",
        "watchdog-handover fence fence-setup fence-scope wallet-scripts check-dump",
      ),
      tools36,
    ),
    suite("", named("test", "browser/course sweep/first-answer interop/clients-smoke")),
    suite("", select(["packages", "apps"], leftOut).filter(isSlow)),
    suite("", select(["test/conformance", "test/compatibility"], leftOut).filter(isSlow)),
    suite("", named("test/e2e", "playground project-lab loaded-code")),
    suite("", ["test/real-lab"]),
    suite("", named("test/simulation", "bundles.slow")),
    suite("", named("test", "package.slow tooling/cache-inputs.slow")),
    suite("", named("test/advice", "agreement.slow cluster-guides.slow")),
    suite(
      "",
      named(
        "test/embedding",
        "no-secrets start-lab fence lab-errors regtest-suites lost-backend lab-postgres",
      ),
    ),
    kills(1, labCrashes),
    suite("etcd 3.4", named("test/e2e", "external-etcd"), on34),
    suite("", named("test", "interop/etcdctl interop/postgres proxies/haproxy")),
    suite("", named("test", "tooling/lint-new-files.slow")),
    seeds(24, memberSweep),
    seeds(16, sweep),
    seeds(2, ["test/linearizability"]),
  ];
}

/** @param {Suite[]} suites */
const listRunOnOurs = (suites) =>
  suites.flatMap(({ files, env }) => (env["LEADERLAB_TEST_ETCD"] ? [] : files));
const hasMoreInputs = mentions(/LEADERLAB_THOROUGH|"fast-check"/);
const thorough = { LEADERLAB_THOROUGH: "1" };

/**
 * Returns the files that neither `npm test` nor the rest of the gate runs.
 * @param {string[]} files
 */
function exceptGate(files) {
  const inGate = new Set(listRunOnOurs(listGate()));
  return files.filter((file) => isSlow(file) && !inGate.has(file));
}

/** @type {(env: NodeJS.ProcessEnv, suites: Suite[]) => Suite[]} */
const withDefaultEnv = (env, suites) =>
  suites.map((one) => ({ ...one, env: { ...env, ...one.env } }));

/**
 * Returns an area's suites: the special ones, and one with the rest of `paths`. Of the files in the
 * gate and in `npm test`, it repeats only those that try more inputs with LEADERLAB_THOROUGH.
 * @param {string[]} paths
 * @param {Suite[]} special
 * @param {NodeJS.ProcessEnv} env Variables for all of the suites.
 * @returns {Suite[]}
 */
function listArea(paths, special, env = {}) {
  const files = select(paths, listRunOnOurs(special));
  const outsideGate = new Set(exceptGate(files));
  const rest = files.filter((file) => outsideGate.has(file) || hasMoreInputs(file));
  return withDefaultEnv({ ...thorough, ...env }, [...special, suite("", rest)]);
}

/** @param {string} names */
const packages = (names) => names.split(" ").map((name) => `packages/${name}`);

function listEtcdArea() {
  const etcdctl = select(["test/interop"]).filter((file) => file.includes("/etcdctl"));
  const clients = named(
    "test/interop",
    "go-clients go-election java-client npm-etcd3 patroni python-clients three-members",
  );
  const members = "test/conformance/members";
  // `.ci/run` runs the cases with run-conformance.ts, which compares ours with both real etcds.
  const cases = named("test/conformance", "etcd-cases.slow");
  const spoiledConfig = named(
    "packages/etcd/server/src/command/config",
    "spoiled-configuration.slow",
  );
  const expectations = select([...clients, ...etcdctl, "test/conformance"], [members, ...cases]);
  return listArea(
    [
      ...clients,
      ...named("test/interop", "etcd-command-lines raft snapshots"),
      ...select(
        ["test/conformance"],
        [...cases, ...named("test/conformance", "differential.slow")],
      ),
      ...packages("election etcd shared/golang shared/proto shared/rpc"),
      ...named("test/simulation", "raft-rules.slow replicas/replicas.slow"),
      "test/simulation/members",
    ],
    [
      suite("", [...named("test/interop", "etcd-common"), ...etcdctl]),
      seeds(1000, memberSweep),
      seeds(20, ["test/linearizability"], { LEADERLAB_OPERATIONS: "200" }),
      seeds(8, ["test/watch-guarantees"]),
      suite("fuzzing", ["test/fuzz", ...spoiledConfig], {
        LEADERLAB_INPUTS: "4000",
        LEADERLAB_SEED: "20261125",
      }),
      suite("etcdctl 3.4", etcdctl, { LEADERLAB_ETCDCTL: "etcdctl" }),
      suite("etcd 3.6", expectations.filter(mentions(/etcd-target|default-etcd|real-etcds/)), on36),
      // A real etcd must pass too, which shows that the checkers raise no false alarms.
      suite("etcd 3.6", ["test/linearizability", "test/watch-guarantees"], {
        ...on36,
        LEADERLAB_SEEDS: "3",
      }),
      // Real members have no virtual clock.
      quietSuite("etcd 3.6", [members, ...named("test/interop", "election-members")], on36),
    ],
    tools36,
  );
}

/** The files of the three cluster areas that no suite of theirs names. */
function selectClusterFiles() {
  return select(
    [
      ...select(["test/e2e"], checkCommand),
      "test/embedding",
      "test/interop/alerts",
      ...named(
        "test/interop",
        "clients etcd-guide ln-service/ln-service ready-file-examples real-data scale-out terminal-keys",
      ),
      ...named("test", "lnd-flag-effects.slow"),
      ...packages("bitcoin cluster lab lnd tools/drill"),
      ...select(["packages/shared"], packages("shared/golang shared/proto shared/rpc")),
      ...select(["apps/cli"], ["apps/cli/src/race"]),
    ],
    listRunOnOurs([...listLongRuns(), ...listClusterQuietArea()]),
  );
}

/** Each behaviour once, with the default number of inputs. Keep it within ten minutes on two cores. */
function listClusterArea() {
  return withDefaultEnv(tools36, [
    suite("etcd 3.6", [...named("test/e2e", "lnd-split-brain"), ...nodeCrashes], on36),
    suite("", exceptGate(selectClusterFiles())),
  ]);
}

/** Sweeps and standard flows, each of which runs a real app many times. */
function listSweepArea() {
  return [suite("", exceptGate(select(["test/sweep"], listRunOnOurs(listLongRuns()))))];
}

function listLongRuns() {
  return [
    seeds(80, labSequences),
    seeds(110, named("test/embedding", "lab-advice")),
    seeds(500, sweep),
    seeds(40, named("test/simulation", "planted-bugs.slow")),
    kills(30, nodeCrashes),
    kills(25, labCrashes),
    suite(
      "",
      named("test", "sweep/planted-bugs simulation/determinism.slow simulation/timing.slow"),
    ),
  ];
}

/** Many seeds and kills, and all the inputs of the tests that otherwise try a sample. */
function listClusterSoakArea() {
  return withDefaultEnv({ ...thorough, ...tools36 }, [
    ...listLongRuns(),
    suite("all inputs", selectClusterFiles().filter(hasMoreInputs)),
  ]);
}

/** The tests that measure real time. */
function listClusterQuietArea() {
  const watchdogMembers = named("test/interop", "watchdog-members");
  return withDefaultEnv({ ...thorough, ...tools36 }, [
    suite("", named("test/interop", "watchdog")),
    // Our files deploy this etcdctl, whichever etcd the user has.
    suite("etcd 3.6, etcdctl 3.7", named("test/interop", "watchdog"), {
      ...on36,
      LEADERLAB_ETCDCTL: fromRoot(".cache/parts/3.7/etcdctl"),
    }),
    // These measure how soon the watchdog kills.
    quietSuite("etcd 3.6", watchdogMembers, on36),
    quietSuite("etcd 3.4", watchdogMembers, { ...on34, LEADERLAB_ETCDCTL: "etcdctl" }),
    // The nodes have the TTL that ships, so a member must restart in time.
    quietSuite("", named("test/interop", "etcd-upgrade")),
    // These tests' clients and nodes share an event loop, so a busy machine stretches every takeover.
    quietSuite("", named("packages/cluster/core/src/cluster", "proxy-failovers.slow")),
    quietSuite("", named("test/e2e", "scenarios")),
    // On a busy machine, the leader misses HAProxy's health checks.
    quietSuite("", named("test/e2e", "drill")),
  ]);
}

function listCheckArea() {
  const interop = named(
    "test/interop",
    `check-chart-values check-project-files check-projects check-tool-isolation documented-chart python-probes
     fixed-probes fixtures guide-probe judged-scripts kubernetes-apply probe-live sarif`,
  );
  // On a busy machine a leader can miss a proxy's health checks, and is then marked down.
  const timed = quietSuite(
    "",
    named("test/proxies", "proxies traffic one-backend read-and-run lesson-model traefik"),
  );
  const folders = [".cache/current-haproxy/bin", ".cache/current-proxies/bin"].map(fromRoot);
  const current = quietSuite(
    "current proxies",
    named("test/proxies", "proxies one-backend verified-nodes"),
    {
      PATH: [...folders, process.env["PATH"]].join(delimiter),
    },
  );
  return listArea(
    [...interop, ...checkCommand, "test/proxies", "packages/check"],
    [timed, current],
    { PATH: [fromRoot(".cache/traefik/bin"), process.env["PATH"]].join(delimiter) },
  );
}

function listRaceArea() {
  // Eight races share an event loop, and their workers time out after as little as 0.3 s.
  const timed = quietSuite("", named("test/race", "usual-mistakes"));
  return listArea(["test/race", "packages/tools/race", "apps/cli/src/race"], [timed]);
}

function listInstallArea() {
  const paths = ["test/installation", "test/platforms", "test/tooling"];
  const installing = suite(
    "",
    named(
      "test/installation",
      "examples installation containers environments package-managers test-failures",
    ),
    forNpm,
  );
  return listArea([...paths, ...named("test/interop", "fish-completion")], [installing]);
}

const clusterTools =
  "etcd etcd-3.6 etcd-3.7 postgres haproxy prometheus shells strace python test-runners";

/** The gate and the areas. `tools` are the arguments of scripts/install-tools.sh. */
export const suiteLists = {
  gate: {
    tools: "etcd etcd-3.6 postgres haproxy chromium shells python linters test-runners",
    listSuites: listGate,
  },
  etcd: {
    tools: "etcd etcd-3.6 postgres python jetcd strace test-runners",
    listSuites: listEtcdArea,
  },
  cluster: { tools: clusterTools, listSuites: listClusterArea },
  sweep: { tools: "etcd postgres", listSuites: listSweepArea },
  "cluster-soak": { tools: clusterTools, listSuites: listClusterSoakArea },
  "cluster-quiet": { tools: clusterTools, listSuites: listClusterQuietArea },
  check: {
    tools: "haproxy nginx caddy current-proxies traefik shells loaders etcd kubernetes go",
    listSuites: listCheckArea,
  },
  race: { tools: "postgres redis go", listSuites: listRaceArea },
  page: {
    tools: "chromium firefox etcd shells go manual",
    listSuites: () => listArea(["test/browser", "apps/page"], []),
  },
  install: {
    tools:
      "wine chromium haproxy shells fish python actionlint test-runners package-checks package-managers jest-29 test-environments",
    listSuites: listInstallArea,
  },
};
