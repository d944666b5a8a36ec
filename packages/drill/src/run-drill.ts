import { type Inspection, inspect } from "./inspect.ts";
import {
  type Deployment,
  DrillEnd,
  type DrillOptions,
  type DrillReport,
  type Failover,
  type Finding,
  fail,
} from "./model.ts";
import { isServing, isStandby, listNames } from "./monitor.ts";
import { Observer } from "./observer.ts";
import { Round } from "./round.ts";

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
  const failovers: Failover[] = [];
  const onFinding = (finding: Finding) => {
    findings.push(finding);
    options.onFinding(finding);
  };
  const observer = new Observer(deployment, { ...options, onFinding });
  const rounds: Round[] = [];
  let status: DrillReport["status"] = "pass";
  try {
    await failOverEveryNode(observer, rounds, failovers);
  } catch (error) {
    const finding = toFinding(error, options.signal);
    status = finding?.status === "fail" ? "fail" : "inconclusive";
    if (finding !== undefined) onFinding(finding);
    await Promise.all(rounds.map(({ commands }) => commands.restore()));
    if (rounds.some(({ commands }) => commands.hasStopped)) await awaitRecovery(observer);
    if (finding === undefined) {
      observer.stop();
      throw error;
    }
  }
  const finalState = observer.describe();
  observer.stop();
  return { status, findings, failovers, notTested: listNotTested(observer), finalState };
}

/** Returns undefined for an error that is a bug. */
function toFinding(error: unknown, signal: AbortSignal): Finding | undefined {
  if (signal.aborted)
    return { check: "drill", status: "inconclusive", message: "the drill was interrupted" };
  return error instanceof DrillEnd ? error.finding : undefined;
}

async function failOverEveryNode(observer: Observer, rounds: Round[], failovers: Failover[]) {
  const { nodes, options } = observer;
  let inspection = await inspect(observer);
  options.onFinding({
    check: "nodes",
    status: "pass",
    message: describeStart(observer, inspection),
  });
  checkMayStop(observer, inspection);
  if (options.confirm !== undefined) {
    if (!(await options.confirm(inspection.leader.name)))
      throw new DrillEnd("inconclusive", { check: "stop", message: "nothing was stopped" });
    // The answer may have taken any time.
    const { leader } = inspection;
    inspection = await inspect(observer);
    if (inspection.leader !== leader) {
      const message = `${inspection.leader.name} has replaced ${leader.name} meanwhile, so nothing was stopped`;
      throw new DrillEnd("inconclusive", {
        check: "stop",
        message,
        repair: `Read the log of ${leader.name}.`,
      });
    }
  }
  const inspections = [inspection];
  while (failovers.length < nodes.length) {
    checkMayStop(observer, inspection);
    const { leader } = inspection;
    const leaders = inspections.map((item) => item.leader);
    const waiting = nodes.filter((node) => !leaders.includes(node));
    const round = new Round(observer, leader, waiting.length > 0 ? waiting : leaders.slice(0, 1));
    rounds.push(round);
    const failover = await round.run();
    failovers.push(failover);
    await round.commands.restore();
    inspection = await inspect(observer, inspections);
    if (inspection.leader.name !== failover.to) {
      const message = `${inspection.leader.name} has replaced ${failover.to}, which was not stopped`;
      throw fail("election", message, { repair: `Read the log of ${failover.to}.` });
    }
    inspections.push(inspection);
  }
  reportSameness(observer, inspections);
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
}

function reportSameness(
  { options, notTested }: Observer,
  inspections: readonly Inspection[],
): void {
  const hasOneCertificate = new Set(inspections.map(({ fingerprint }) => fingerprint)).size === 1;
  const hasData = inspections.slice(0, -1).every(({ data }) => data.size > 0);
  if (!hasData) notTested.add("the data (the macaroon shows no invoice or payment)");
  if (!hasOneCertificate) {
    const message = "the nodes have different certificates, so every client must trust them all";
    options.onFinding({ check: "certificate", status: "warning", message });
  }
  const keys = new Set(inspections.flatMap(({ config = {} }) => Object.keys(config)));
  const differs = (key: string) => new Set(inspections.map(({ config }) => config?.[key])).size > 1;
  const different = [...keys].filter((key) => differs(key) && !perNodeSettings.test(key));
  if (different.length > 0) {
    const more = different.length > maxSettingsShown ? " and more" : "";
    const message = `the nodes differ in ${different.slice(0, maxSettingsShown).join(", ")}${more}`;
    options.onFinding({ check: "settings", status: "warning", message });
  }
  const same = [
    "key",
    ...(hasOneCertificate ? ["certificate"] : []),
    ...(inspections[0]?.config?.["no-macaroons"] === "true" ? [] : ["macaroon"]),
    ...(hasData ? ["data"] : []),
  ];
  const message = `same ${new Intl.ListFormat("en-GB").format(same)}; streams ended; every node came back`;
  options.onFinding({ check: "data", status: "pass", message });
}

/** Waits a little for the deployment to recover, so that the final state is not a transient one. */
async function awaitRecovery(observer: Observer): Promise<void> {
  const { nodes, clients, options } = observer;
  options.onProgress("Checking the state that the deployment is left in");
  const startMs = options.clock.now();
  const hasRecovered = () => {
    const [nodeSamples, clientSamples] = [nodes, clients].map((monitors) =>
      monitors.flatMap((monitor) => monitor.since(startMs).slice(-1)),
    );
    return (
      nodeSamples?.filter(isServing).length === 1 &&
      nodeSamples.filter(isStandby).length === nodes.length - 1 &&
      clientSamples?.filter(isServing).length === clients.length
    );
  };
  await observer.waitFor(hasRecovered, recoveryMs, undefined);
  const elected = nodes.filter(({ latest }) => latest?.state !== undefined && !isStandby(latest));
  if (elected.length < 2) return;
  const message = `${listNames(elected)} are ${elected.length === 2 ? "both" : "all"} elected now`;
  // This state has many causes, so the warning names none.
  const repair = "Stop all but one of them now.";
  options.onFinding({ check: "election", status: "warning", message, repair });
}

function listNotTested({ clients, notTested }: Observer): string[] {
  const protocols = clients.map(({ endpoint }) => endpoint.protocol);
  const missing = (["REST", "gRPC"] as const).filter((protocol) => !protocols.includes(protocol));
  const always = [
    "a partitioned leader",
    "connections to peers",
    "a successor beyond its first seconds",
  ];
  return [...missing.map((protocol) => `${protocol} clients`), ...always, ...notTested];
}
