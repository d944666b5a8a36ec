import {
  type AnalyzedFile,
  type CheckSettings,
  explainProxyScenarios,
  explainsRequirement,
  isError,
  toFinding,
  toRunnableSource,
  type Violation,
  withdrawGuessedFailures,
} from "@leaderlab/check-lint";
import {
  type CheckReport,
  collectEvidence,
  formatList,
  getUrlPort,
  leadsToLeaderProxy,
  listGuessedPools,
  lndPools,
  type Notice,
  redactText,
  type ScenarioVerdict,
  type SourceText,
} from "@leaderlab/check-model";
import {
  type NodeAddresses,
  type ProxyEngineName,
  proxyEngines,
  proxyFormats,
  testYourself,
} from "@leaderlab/check-proxies";
import {
  type CheckProxyOptions,
  checkProxy,
  findLabFailure,
  findObstacle,
  isInstalled,
  listAssumptions,
  type ProxyEndpoint,
  ProxyError,
  type ProxyUnderTest,
  type RunAssumptions,
  trafficScenarioNames,
} from "@leaderlab/check-proxy-runner";
import { getInstallHint, isWindows, UnsupportedPlatformError } from "@leaderlab/files/system";
import { NoFreePortError } from "@leaderlab/rpc/ports";
import { hasCertainError } from "./certain-error.ts";
import { emptyResult, type RunResults, skipProxy } from "./run-results.ts";

/**
 * Runs a proxy configuration in front of a test cluster, or of one node if it has only one backend.
 * Returns a notice with the reason if it cannot be run.
 */
export async function runProxyFile(
  main: SourceText,
  { kind, nodes, facts, violations }: Pick<AnalyzedFile, "kind" | "nodes" | "facts" | "violations">,
  settings: CheckSettings,
): Promise<RunResults> {
  if (settings.hasNoScenarios) return emptyResult;
  const runnable = toRunnableSource(main, settings);
  const skip = (reason: string) => skipProxy(main, reason);
  if (runnable === undefined) return skip("it includes a file that is missing; pass that too");
  if (nodes === 0) return skip("its backend for lnd has no servers; list them");
  if (!isEngine(kind)) return emptyResult;
  if (hasUnnamedLeaderProxy(runnable, kind, facts.pools))
    return skip(
      "it forwards to `leaderlab proxy`; put leaderlab in the backend's name to run both",
    );
  const engine = proxyEngines[kind];
  const named = nameKnownNodes(runnable, kind, facts.pools);
  const others = (settings.manifests ?? []).filter(({ text }) => text !== main.text);
  const source = engine.combineFiles?.(named, others) ?? named;
  const obstacle = await findObstacle(engine, source);
  if (obstacle) return skip(obstacle);
  const program = findProgramDirective(source, kind);
  if (program !== undefined && settings.runsAnything !== true)
    return skip(`${program} runs a program; pass --run-anything to allow that`);
  if (facts.pools.some(({ pool }) => pool.transport === "public-tls"))
    return skip(`the lab's nodes have no certificate from a public CA; ${testYourself}`);
  const { name } = engine.program;
  // On Windows, installing it would not help, and the run says why.
  if (!isWindows() && !isInstalled(name))
    return skip(`${name} is not installed: ${getInstallHint(name)}`);
  settings.onRun?.([`${kind}, with a copy of ${source.file} that uses the lab's nodes`]);
  const proxy = { kind: "config", engine: kind, source } as const;
  // A failure that may be silenced is no reason to skip the other scenarios.
  const endsCheck = (verdict: ScenarioVerdict) => {
    const { matches } = explainProxyScenarios(violations, [verdict], facts);
    const hasComments = named.text.includes("leaderlab-ignore");
    return !hasComments && hasCertainError(matches.map(toFinding), named, settings);
  };
  const { error, ...run } = await runScenarios(proxy, source.file, settings, {
    nodes,
    ...(nodes === 1 && { scenarios: trafficScenarioNames }),
    recoveryMs: getRecoveryMs({ facts, violations, nodes }),
    endsCheck,
  });
  if (error !== undefined) return skip(error.message);
  const listed = listAssumptions(engine, source);
  // If the files show no-rest-tls, that is no assumption.
  const isShown = facts.pools.some((pool) => pool.hasRestTls === false);
  const assumptions = { ...listed, hasPlainRest: listed.hasPlainRest && !isShown };
  const notices = [...run.notices, ...describeAssumptions(assumptions, source.file)];
  const guessed = nodes === 1 ? assumptions.guessedPools : [];
  const { scenarios, doubt } = withdrawGuessedFailures(run.scenarios, guessed, facts);
  if (doubt === undefined) return { ...run, notices };
  return { ...run, scenarios, notices, problems: [...run.problems, `${source.file}: ${doubt}`] };
}

/**
 * Returns whether a backend is `leaderlab proxy` according to other files, but not by its name in
 * this one. A run would replace that backend with an lnd node.
 */
function hasUnnamedLeaderProxy(
  source: SourceText,
  kind: ProxyEngineName,
  pools: AnalyzedFile["facts"]["pools"],
): boolean {
  const named = proxyFormats[kind].read(source).pools.filter(leadsToLeaderProxy);
  return pools.some(
    ({ pool }) => pool.saysLeaderProxy && !named.some(({ subject }) => subject === pool.subject),
  );
}

/** The lab sees only this file, so give lnd's name and default port to the servers that other files identify. */
function nameKnownNodes(
  source: SourceText,
  kind: ProxyEngineName,
  pools: AnalyzedFile["facts"]["pools"],
): SourceText {
  const known = pools.map(({ pool }) => pool).filter(({ isKnownLnd }) => isKnownLnd);
  if (known.length === 0) return source;
  const written = proxyFormats[kind].read(source).pools;
  if (lndPools(written).length - listGuessedPools(written).length >= pools.length) return source;
  const ports = new Map<string, number | undefined>(
    known.flatMap(({ subject, servers }) => {
      const original = written.find(
        (pool) => pool.subject === subject && pool.servers[0]?.name === servers[0]?.name,
      );
      return servers.map(
        ({ host, port }, index) => [`${host}:${original?.servers[index]?.port}`, port] as const,
      );
    }),
  );
  const text = source.text.replace(/(?<![\w.-])([\w.-]+):\d+/g, (address, host: string) =>
    ports.has(address) ? `lnd-${host.replaceAll(".", "-")}:${ports.get(address)}` : address,
  );
  return { ...source, text };
}

function describeAssumptions(
  { hasPlainRest, accessRules, hasEmptyFiles, defaults }: RunAssumptions,
  file: string,
): readonly Notice[] {
  return [
    hasPlainRest &&
      `TLS on lnd's REST port: ${file} sends plain HTTP there, so the run assumed that lnd has no-rest-tls`,
    accessRules.length > 0 &&
      `who may connect, and how often: the run of ${file} turned off ${formatList(accessRules)}`,
    defaults !== undefined && `${defaults}: the run of ${file} used the defaults`,
    hasEmptyFiles && `the lists and other files that ${file} names: the run used empty ones`,
  ].flatMap((message) => (message === false ? [] : [{ message }]));
}

const recoveryLimits = { minMs: 30_000, maxMs: 300_000 };

/**
 * Returns the session TTL or twice the proxy's detection time, whichever is longer, within
 * `recoveryLimits`. Returns undefined if an error in the file shows that the proxy cannot find the leader.
 */
export function getRecoveryMs({
  facts,
  violations,
  nodes,
}: Pick<AnalyzedFile, "facts" | "violations" | "nodes">) {
  const isFatal = (match: Violation) =>
    isError(match) && explainsRequirement(match, "leader-responds");
  if (violations.some(isFatal)) return undefined;
  const { pools } = facts;
  // One node has no lease to wait for.
  const ttlSeconds = nodes === 1 ? 0 : facts.ttlSeconds;
  const checkTimesMs = pools.map(({ pool }) => 2 * (pool.detectMs ?? 0));
  const { minMs, maxMs } = recoveryLimits;
  return Math.min(maxMs, Math.max(minMs, ttlSeconds * 1000, ...checkTimesMs));
}

/** Returns whether this kind of file belongs to a proxy that can be started. */
export const isEngine = (kind: string): kind is ProxyEngineName => kind in proxyEngines;

/** Returns the first directive of a configuration that runs a program, if any. */
export function findProgramDirective(
  { text }: SourceText,
  engine: ProxyEngineName,
): string | undefined {
  const { runsPrograms } = proxyEngines[engine];
  return text.split("\n").flatMap((line) => runsPrograms?.exec(line)?.[0].trim() ?? [])[0];
}

/** lnd's default ports and the next two, as in `leaderlab up`. */
const defaultAddresses: readonly NodeAddresses[] = [0, 1, 2].map((index) => ({
  host: "127.0.0.1",
  grpcPort: 10_009 + index,
  restPort: 8080 + index,
}));

const lockedLeaderNotice: Notice = {
  message:
    "whether the proxy routes to a leader that is LOCKED or still starting, because the lab's nodes unlock at once; check the proxy's configuration file for that",
};

/** Says which idle timeouts go unnoticed in a running proxy, whose timeouts cannot be scaled down. */
export const idleLimitNotice: Notice = {
  message:
    "whether the proxy cuts a stream that is idle for more than 65 s; check the proxy's configuration file for that",
};

const stoppedEarlyNotice: Notice = {
  message: "the other scenarios, because the steady state failed; correct that, and check again",
};

/** Checks an already running proxy, by starting simulated nodes on its backend addresses. */
export async function checkRunningProxy(url: URL, settings: CheckSettings): Promise<CheckReport> {
  const { contract = "serving", runningProxy = {} } = settings;
  const { nodes = defaultAddresses, grpc } = runningProxy;
  const target = redactText(url.href);
  const isTls = url.protocol === "https:";
  const port = getUrlPort(url);
  const rest: ProxyEndpoint = { host: url.hostname, port, isTls };
  const proxy = {
    kind: "running",
    endpoints: { rest },
    grpcAddress: grpc,
    backends: nodes,
  } as const;
  const { ignore = [] } = settings;
  const endsCheck = ({ holds }: ScenarioVerdict) => !holds && ignore.length === 0;
  const { error: _error, ...run } = await runScenarios(proxy, target, settings, {
    endsCheck,
  });
  const { matches, scenarios } = explainProxyScenarios([], run.scenarios);
  return {
    target,
    contract,
    ...run,
    scenarios,
    findings: matches.map(toFinding),
    notices: [
      ...run.notices,
      lockedLeaderNotice,
      ...(scenarios.length > 1 ? [idleLimitNotice] : []),
    ],
    evidence: collectEvidence(run, 0, "url"),
  };
}

async function runScenarios(
  proxy: ProxyUnderTest,
  subject: string,
  { clock, random, signal, onScenario }: CheckSettings,
  options: Pick<CheckProxyOptions, "nodes" | "recoveryMs" | "endsCheck" | "scenarios">,
): Promise<RunResults & { readonly error?: Error }> {
  try {
    const checkOptions = { clock, random, proxy, subject, signal, onScenario, ...options };
    const scenarios = await checkProxy(checkOptions);
    const causes = scenarios.flatMap((scenario) => findLabFailure(scenario) ?? []);
    const notices = scenarios.length === 1 ? [stoppedEarlyNotice] : [];
    if (causes.length === 0) return { ...emptyResult, scenarios, notices };
    const problem = `${subject}: the lab itself failed in ${causes.length} of ${scenarios.length} scenarios: ${causes[0]}. Check again on an idle machine.`;
    const judged = scenarios.filter((scenario) => findLabFailure(scenario) === undefined);
    return { ...emptyResult, scenarios: judged, problems: [problem] };
  } catch (error) {
    const expected = [ProxyError, NoFreePortError, UnsupportedPlatformError];
    if (!expected.some((type) => error instanceof type)) throw error;
    return { ...emptyResult, problems: [(error as Error).message], error: error as Error };
  }
}
