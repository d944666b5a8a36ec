import { basename } from "node:path";
import { toNodeName } from "@leaderlab/cluster-core/memory";
import { faultKind, isPeerLink, parseLinkName } from "@leaderlab/cluster-faults";
import { findRefusedFlags, RealRunError } from "@leaderlab/real-lnd/programs";
import {
  type EventPattern,
  type Expectation,
  formatLndVersion,
  type Scenario,
  type ScenarioStep,
} from "../scenarios/scenario.ts";
import { observedInvariants } from "./check-election.ts";
import type { Command, ProgramCommands } from "./find-programs.ts";

/** The kinds of event that cannot be seen from outside the programs. */
const unobservableKinds: readonly string[] = ["deposedWrite", "knobsTurned", "stoodStill"];

/** Each real node needs about 100 MB. */
const maxNodes = 20;
const noChain = "the nodes have no chain and no channels";
const refusedFaults: Readonly<Record<string, string>> = {
  clockDrift: "the programs share the machine's clock",
  rpcDelay: "a real etcd cannot be told to delay requests; use latency on a link",
  rpcError: "a real etcd cannot be told to fail requests",
};

/** Throws a RealRunError that names everything in the scenario that real programs cannot do. */
export function checkRealScenario(scenario: Scenario, commands: ProgramCommands = {}): void {
  const refusals = [
    ...checkSettings(scenario),
    ...scenario.steps.flatMap((step, index) =>
      checkStep(step, scenario).map((refusal) => `step ${index + 1}, ${refusal}`),
    ),
    ...scenario.expect.flatMap((expectation, index) =>
      listPatterns(expectation)
        .flatMap(checkPattern)
        .map((refusal) => `expectation ${index + 1}, ${refusal}`),
    ),
    ...checkFlags("lnd", listOwnFlags("lnd", commands.lnd)),
    ...checkFlags("etcd", listOwnFlags("etcd", commands.etcd)),
  ];
  if (refusals.length === 0) return;
  const lines = [...new Set(refusals)].map((refusal) => `  ${refusal}\n`).join("");
  throw new RealRunError(
    `${scenario.scenario} cannot run on real programs:\n${lines}Remove these, or run it without --real.`,
  );
}

/** Throws a RealRunError if the scenario asks for another lnd than the one that was found. */
export function checkLndVersion({ scenario, lndVersion = {} }: Scenario, found: string): void {
  const versions = typeof lndVersion === "object" ? Object.values(lndVersion) : [lndVersion];
  const foundParts = found.split(/[.-]/);
  const wanted = versions.map(formatLndVersion).find((version) => {
    const parts = version.replace(/^v/, "").split(/[.-]/);
    return parts.some((part, index) => part !== foundParts[index]);
  });
  if (wanted === undefined) return;
  throw new RealRunError(
    `${scenario} has lndVersion ${wanted}, but this lnd is ${found}. Pass that version's binary with --lnd, or remove lndVersion.`,
  );
}

function checkSettings(scenario: Scenario): readonly string[] {
  const { nodes, peers = [], channels = [], lnd = {}, etcdFlags = [] } = scenario;
  return [
    ...(nodes > maxNodes ? [`nodes: at most ${maxNodes} real nodes can run`] : []),
    ...(peers.length > 0 ? [`peers: ${noChain}`] : []),
    ...(channels.length > 0 ? [`channels: ${noChain}`] : []),
    ...(scenario.fence ? ["fence: the real Postgres has one login for all nodes"] : []),
    ...(scenario.watchdog ? ["watchdog: the real nodes run without one"] : []),
    ...checkFlags("lnd", Object.values(lnd).flat()),
    ...checkFlags("etcd", etcdFlags),
  ];
}

function checkFlags(program: "lnd" | "etcd", flags: readonly string[]): readonly string[] {
  return findRefusedFlags(program, flags).map((name) =>
    name.startsWith("--sim.")
      ? `lnd flag ${name}: only a simulated node has it`
      : `${program} flag ${name}: it is not known to keep ${program} observable, on loopback and in the temporary folder`,
  );
}

/** Returns the flags in a command that are meant for the program, and not for its interpreter. */
function listOwnFlags(program: string, command: Command = []): readonly string[] {
  const isWord = (arg: string) => !arg.startsWith("-");
  const named = command.findIndex((arg) => isWord(arg) && basename(arg).startsWith(program));
  const start = named < 0 ? command.findLastIndex(isWord) : named;
  // `leaderlab lnd` can stand in for lnd, and takes these flags.
  return command.slice(start + 1).filter((arg) => !arg.startsWith("--sim."));
}

function checkStep(step: ScenarioStep, scenario: Scenario): readonly string[] {
  const { inject } = step;
  const faultProblem = inject && explainRefusedFault(inject.kind);
  const link = inject && "link" in inject ? inject.link : undefined;
  return [
    ...(step.pay === undefined ? [] : [`pay: ${noChain}`]),
    ...(step.mine === undefined ? [] : [`mine: ${noChain}`]),
    ...(faultProblem === undefined ? [] : [`${inject?.kind}: ${faultProblem}`]),
    ...(link === undefined || hasLink(link, scenario) ? [] : [`link ${link}: it has no relay`]),
    ...(step.await === undefined ? [] : checkPattern(step.await)),
  ];
}

function explainRefusedFault(kind: string): string | undefined {
  if (faultKind(kind).runtimes.includes("sockets")) return refusedFaults[kind];
  return "TCP hides it from real programs; use latency on the link";
}

function hasLink(text: string, { nodes, proxy, database, etcdMembers = 1 }: Scenario): boolean {
  const link = parseLinkName(text);
  if (link === undefined) return false;
  if (isPeerLink(link)) return etcdMembers > 1;
  const names = ["lnd", ...Array.from({ length: nodes }, (_value, index) => toNodeName(index))];
  const proxies = proxy ? ["proxy"] : [];
  const clientsByServer = new Map([
    ["etcd", [...names, ...proxies]],
    ...(database === "postgres" ? [["postgres", names] as const] : []),
    ...proxies.map((name) => [name, ["client"]] as const),
    ...names.map((name) => [name, ["client", ...proxies]] as const),
  ] as [string, readonly string[]][]);
  const clients = clientsByServer.get(link.to);
  return clients !== undefined && (link.from === "*" || clients.includes(link.from));
}

function listPatterns(expectation: Expectation): readonly EventPattern[] {
  if ("event" in expectation) return [expectation.event, expectation.since ?? []].flat();
  if ("never" in expectation) return [expectation.never];
  return "order" in expectation ? expectation.order : [];
}

function checkPattern({ kind, invariant }: EventPattern): readonly string[] {
  if (unobservableKinds.includes(kind)) return [`${kind}: it cannot be seen from outside`];
  if (kind !== "violation" || observedInvariants.some((name) => name === invariant)) return [];
  return [`violation: only ${observedInvariants.join(", ")} can be checked; name one as invariant`];
}
