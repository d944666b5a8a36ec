import { formatSeconds } from "@leaderlab/clock";
import { judgeInactiveChannels } from "./channels.ts";
import { listSplitBrains } from "./failover.ts";
import { summarizeFence } from "./fence.ts";
import { FenceStatusCheck } from "./fence-status.ts";
import { isInterrupted, listTerms } from "./history.ts";
import { type Inspection, inspect } from "./inspect.ts";
import { judgeLeaderCheck } from "./leader-check.ts";
import {
  type Deployment,
  DrillEnd,
  type DrillOptions,
  type DrillReport,
  type Failover,
  type Finding,
  warn,
} from "./model.ts";
import { listNames } from "./monitor.ts";
import { Observer } from "./observer.ts";
import { judgePatches } from "./releases.ts";
import { Round } from "./round.ts";
import { awaitSteady } from "./steady-state.ts";

const testNetworks = new Set(["regtest", "simnet", "signet", "testnet", "testnet3", "testnet4"]);
/** Paths, addresses and names, which may differ between the nodes of a sound cluster. */
const perNodeSettings = /dir$|path$|file$|listen$|^external|^tlsextra|host$|^cluster\.id$/;
const maxSettingsShown = 10;
/** How long a drill that ends early watches the deployment recover, before it says how it left it. */
const recoveryMs = 15_000;

/** Inspects a deployment, and stops its leader until every node has taken over once. */
export async function runDrill(
  deployment: Deployment,
  options: DrillOptions,
): Promise<DrillReport> {
  const findings: Finding[] = [];
  const onFinding = (finding: Finding) => {
    findings.push(finding);
    options.onFinding(finding);
  };
  const observer = new Observer(deployment, { ...options, onFinding });
  const rounds: Round[] = [];
  try {
    await failOverEveryNode(observer, rounds);
  } catch (error) {
    const finding = toFinding(error, options.signal);
    if (finding !== undefined) onFinding(finding);
    await Promise.all(rounds.map(({ commands }) => commands.restore()));
    if (rounds.some(({ commands }) => commands.hasStopped)) await awaitRecovery(observer, rounds);
    if (finding === undefined) {
      observer.stop();
      throw error;
    }
  }
  const finalState = observer.describe();
  observer.stop();
  const failovers = rounds.flatMap(({ failover }) => failover ?? []);
  const fence = summarizeFence(rounds.map((round) => round.fence));
  if (fence.finding !== undefined) onFinding(fence.finding);
  const notTested = [...listNotTested(observer, failovers), ...fence.notTested];
  const verdicts = ["fail", "inconclusive"] as const;
  const status =
    verdicts.find((verdict) => findings.some((each) => each.status === verdict)) ?? "pass";
  return { status, findings, failovers, notTested, finalState };
}

/** Returns undefined for an error that is a bug. */
function toFinding(error: unknown, signal: AbortSignal): Finding | undefined {
  if (signal.aborted)
    return { check: "drill", status: "inconclusive", message: "the drill was interrupted" };
  return error instanceof DrillEnd ? error.finding : undefined;
}

async function failOverEveryNode(observer: Observer, rounds: Round[]): Promise<void> {
  const { nodes, options } = observer;
  const first = await inspectUndisturbed(observer);
  options.onFinding({ check: "nodes", status: "pass", message: describeStart(observer, first) });
  const reportWarnings = createWarningReporter(observer);
  reportWarnings(first);
  const fenceStatus = new FenceStatusCheck(observer);
  await fenceStatus.inspect(first);
  checkMayStop(observer, first);
  let inspection = await confirm(observer, first);
  reportWarnings(inspection);
  const inspections = [inspection];
  observer.forgetOld();
  while (rounds.length < nodes.length) {
    checkMayStop(observer, inspection);
    const round = new Round(observer, inspections);
    rounds.push(round);
    inspection = await round.run();
    if (reportSplitBrains(observer, round)) return;
    observer.forgetOld();
    reportWarnings(inspection);
    await fenceStatus.inspect(inspection);
    inspections.push(inspection);
  }
  reportSameness(observer, inspections, rounds);
  fenceStatus.finish();
}

/** Inspects a deployment before the first stop, when it gets no time to settle. */
async function inspectUndisturbed(observer: Observer): Promise<Inspection> {
  const { onProgress, signal } = observer.options;
  onProgress("Checking the nodes and the route to them");
  return inspect(observer, await awaitSteady(observer, 0, signal));
}

/** Asks the operator. The answer may take any time, so this returns a new inspection. */
async function confirm(observer: Observer, before: Inspection): Promise<Inspection> {
  const { options } = observer;
  const { leader, channels } = before;
  if (options.confirm === undefined) return before;
  if (!(await options.confirm(leader.name, channels.open.size)))
    throw new DrillEnd("inconclusive", { check: "stop", message: "nothing was stopped" });
  const inspection = await inspectUndisturbed(observer);
  if (inspection.leader === leader) return inspection;
  throw new DrillEnd("inconclusive", {
    check: "stop",
    message: `${inspection.leader.name} has replaced ${leader.name} meanwhile, so nothing was stopped`,
    repair: `Read the log of ${leader.name}.`,
  });
}

/** A standby does not show its settings, so every inspection is judged. Each warning is reported once. */
function createWarningReporter({ options, notTested }: Observer): (inspection: Inspection) => void {
  const reported = new Set<string>();
  return (inspection) => {
    for (const warning of [
      judgeInactiveChannels(inspection.channels),
      judgeLeaderCheck(inspection, notTested),
    ]) {
      if (warning === undefined || reported.has(warning.message)) continue;
      reported.add(warning.message);
      options.onFinding(warning);
    }
  };
}

/** Returns true if it found one, after which no further leader is stopped. */
function reportSplitBrains({ nodes, options }: Observer, round: Round | undefined): boolean {
  const findings = listSplitBrains(listTerms(nodes), round?.fence);
  for (const finding of findings) options.onFinding(finding);
  return findings.some(({ status }) => status !== "warning");
}

function describeStart({ nodes }: Observer, { leader, network }: Inspection): string {
  const suffix = `(${testNetworks.has(network ?? "") || network === "mainnet" ? network : "unknown network"})`;
  if (nodes.length === 0) return `clients reach a node that serves ${suffix}`;
  const standbys = nodes.filter((node) => node !== leader);
  const verb = standbys.length === 1 ? "waits" : "wait";
  const waiting = standbys.length === 0 ? "" : ` ${listNames(standbys)} ${verb},`;
  return `${leader.name} serves,${waiting} and clients reach only ${leader.name} ${suffix}`;
}

/** Throws unless a stop is both safe and able to prove something. */
function checkMayStop({ deployment, nodes }: Observer, inspection: Inspection): void {
  const { leader, network = "", config, configError = "it has no db.backend" } = inspection;
  const refuse = (message: string, repair: string) =>
    new DrillEnd("inconclusive", { check: "stop", message, repair });
  if (!testNetworks.has(network))
    throw refuse("a drill stops nodes only on a test network", "Run it on a staging cluster.");
  if (nodes.length < 2)
    throw refuse(
      "no failover was tried, because no standby is known",
      "Name every node with --node.",
    );
  if (deployment.stop === undefined)
    throw refuse("no failover was tried", "Pass --stop with a command that stops $LEADER.");
  if (config?.["db.backend"] === undefined) {
    throw refuse(
      `${leader.name} was not stopped, because its database is unknown: GetDebugInfo failed (${configError})`,
      "Use lnd 0.18 or newer, and readonly.macaroon. Before 0.21, its log file must be below 32 MiB.",
    );
  }
  if (inspection.channels.open.size > 0 && inspection.channels.active.size === 0) {
    throw refuse(
      `${leader.name} was not stopped, because none of its channels is active`,
      "Check that a peer is online and that the peer port (9735) is routed to the leader. Rerun the drill once `lncli listchannels` shows an active channel.",
    );
  }
}

function reportSameness(
  { options, notTested }: Observer,
  inspections: readonly Inspection[],
  rounds: readonly Round[],
): void {
  const hasOneCertificate = new Set(inspections.map(({ fingerprint }) => fingerprint)).size === 1;
  const hasData = inspections.slice(0, -1).every(({ data }) => data.size > 0);
  if (!hasData) notTested.add("the data (the macaroon shows no invoice or payment)");
  if (!hasOneCertificate) {
    const message = "the nodes have different certificates, so every client must trust them all";
    options.onFinding(warn("certificate", message));
  }
  const patches = judgePatches(inspections);
  if (patches !== undefined) options.onFinding(patches);
  const keys = new Set(inspections.flatMap(({ config = {} }) => Object.keys(config)));
  const differs = (key: string) => new Set(inspections.map(({ config }) => config?.[key])).size > 1;
  const different = [...keys].filter((key) => differs(key) && !perNodeSettings.test(key));
  if (different.length > 0) {
    const more = different.length > maxSettingsShown ? " and more" : "";
    const message = `the nodes differ in ${different.slice(0, maxSettingsShown).join(", ")}${more}`;
    options.onFinding(warn("settings", message));
  }
  const same = [
    "key",
    ...(hasOneCertificate ? ["certificate"] : []),
    ...(inspections[0]?.config?.["no-macaroons"] === "true" ? [] : ["macaroon"]),
    ...(hasData ? ["data"] : []),
  ];
  const list = new Intl.ListFormat("en-GB");
  const times = rounds
    .flatMap(({ failover }) => failover?.channelDowntimeMs ?? [])
    .map((ms) => formatSeconds(ms, 1));
  const channels = times.length > 0 ? `; channels active again after ${list.format(times)}` : "";
  const message = `same ${list.format(same)}; streams ended; every node came back${channels}`;
  options.onFinding({ check: "data", status: "pass", message });
}

/** Waits a little for the deployment to recover, so that the final state is not a transient one. */
async function awaitRecovery(observer: Observer, rounds: readonly Round[]): Promise<void> {
  const { nodes, options } = observer;
  options.onProgress("Checking the state that the deployment is left in");
  await awaitSteady(observer, recoveryMs, undefined);
  reportSplitBrains(observer, rounds.at(-1));
  const terms = listTerms(nodes).filter((term) => !isInterrupted(term));
  const elected = nodes.filter((node) => terms.some((term) => term.node === node));
  if (elected.length < 2) return;
  const message = `${listNames(elected)} are ${elected.length === 2 ? "both" : "all"} elected now`;
  // This state has many causes, so the warning names none.
  const repair = "Stop all but one of them now.";
  options.onFinding(warn("election", message, { repair }));
}

function listNotTested({ clients, notTested }: Observer, failovers: readonly Failover[]): string[] {
  const hasChannels =
    failovers.length > 0 &&
    failovers.every(({ channelDowntimeMs }) => channelDowntimeMs !== undefined);
  const protocols = clients.map(({ endpoint }) => endpoint.protocol);
  const missing = (["REST", "gRPC"] as const).filter((protocol) => !protocols.includes(protocol));
  const always = [
    "a partitioned leader",
    hasChannels ? "payments" : "connections to peers",
    "a successor beyond its first seconds",
  ];
  return [...missing.map((protocol) => `${protocol} clients`), ...always, ...notTested];
}
