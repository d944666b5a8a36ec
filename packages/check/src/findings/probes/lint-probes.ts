import { findProbedNode } from "../../harness/launch/resolve-deployment.ts";
import { internalPrograms } from "../../harness/scripts/adapt-script.ts";
import { goesOn } from "../../harness/scripts/waits/evaluate-waits.ts";
import { maxWaits } from "../../harness/scripts/waits/find-waits.ts";
import { lndStates } from "../../model/check-report.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import { expectationsOf } from "../../model/deployment/expectations.ts";
import { enablesElection } from "../../model/deployment/lnd-settings.ts";
import type { ProbedContainer } from "../../model/deployment/probe.ts";
import type { ParsedContainer, ParsedProbe } from "../../model/deployment/read-probe.ts";
import type { Linted, LintSettings, Unjudged } from "../../model/file-kind.ts";
import { type Finding, isSameFinding, type Notice } from "../../model/finding.ts";
import { literalText, type SimpleCommand } from "../../model/scripts/syntax.ts";
import { createFinding } from "../rules/create-finding.ts";
import { lintPartitions, notePostgres } from "../settings/lint-partition.ts";
import { lintRefusals } from "../settings/lint-refusals.ts";
import {
  lintElectionSettings,
  lintOutageTolerance,
  sameIdFindings,
} from "../settings/lint-settings.ts";
import { buildTruthTable } from "./build-truth-table.ts";
import { type CalledCommand, queries } from "./called-command.ts";
import { findListeningPorts, withListeningPorts } from "./find-listening-ports.ts";
import { evaluatedStates, ProbeResults } from "./probe-results.ts";
import { probeRules } from "./probe-rules/all-probe-rules.ts";
import { applyStartupGate } from "./startup-gate.ts";

/** Runs a file's probes and applies the rules to them. Stores each probe's results in `results`. */
export async function lintProbes(
  { containers, notices, unjudged = [], nodes = [], ...deployment }: Deployment,
  settings: LintSettings,
  results = new Map<ParsedProbe, ProbeResults>(),
): Promise<Linted> {
  const lintedNodes = nodes.filter(({ isFile, entries, effective }) =>
    isFile === true ? entries.length > 0 : enablesElection(entries) || effective?.election === "no",
  );
  const launched = nodes.filter(({ launch }) => launch !== undefined);
  const parts = new Map<ParsedProbe, readonly ProbeResults[]>();
  for (const { name, standbys, probes } of containers) {
    const node = findProbedNode(name, launched);
    const listening = findListeningPorts(name, node, deployment);
    for (const parsed of probes) {
      const located = withListeningPorts(parsed, listening);
      const found = await ProbeResults.collectParts(located, settings, node, standbys === "none");
      const last = found.at(-1);
      // The last wait decides when a script continues.
      if (last !== undefined) results.set(parsed, last);
      if (last !== undefined && !isOnlyUsingLnd(last)) parts.set(parsed, found);
    }
  }
  const gated = new Set(
    containers.flatMap((container) => findGatedLivenessProbes(container, results)),
  );
  const linted = [...parts].map(([parsed, found]) => lintParts(found, gated.has(parsed)));
  const items = linted.flatMap((probe) => probe.items);
  const tables = linted.flatMap(({ table }) => table ?? []);
  const select = (predicate: (probe: ProbeResults) => boolean): readonly ProbedContainer[] =>
    containers.flatMap(({ name, image, env, probes: all }) => {
      const selected = all.flatMap((parsed) => {
        const probe = results.get(parsed);
        return parsed.isHook !== true && probe !== undefined && predicate(probe)
          ? [parsed.probe]
          : [];
      });
      const lndFlags = findProbedNode(name, launched)?.effective?.flags ?? [];
      const fields = {
        ...(image !== undefined && { image }),
        ...(env !== undefined && { env }),
        ...(lndFlags.length > 0 && { lndFlags }),
      };
      return selected.length === 0 ? [] : [{ name, ...fields, probes: selected }];
    });
  const lintedProbes = [...parts.values()].filter((found) => found.some((part) => part.isAboutLnd));
  const { etcdLatencyMs } = settings;
  const postgresNotices = notePostgres(nodes, etcdLatencyMs);
  return {
    containers: select((probe) => probe.isAboutLnd && !isOnlyUsingLnd(probe)),
    unsimulated: select(
      (probe) =>
        probe.callsUnknownProgram && probe.parsed.scope !== "waits" && !isOnlyUsingLnd(probe),
    ),
    findings: [
      ...dedupeNotes(linted.flatMap(({ findings }) => findings)),
      ...nodes.flatMap((node) => lintElectionSettings(node, etcdLatencyMs)),
      ...nodes.flatMap(lintRefusals),
      ...dedupeNotes(nodes.flatMap((node) => lintOutageTolerance(node, etcdLatencyMs))),
      ...(await lintPartitions(nodes, etcdLatencyMs)),
      ...sameIdFindings(nodes),
    ],
    judged: lintedProbes.length + lintedNodes.length,
    notices: [...notices, ...items.flatMap((item) => item.notices), ...postgresNotices],
    unjudged: [...unjudged, ...items.flatMap((item) => item.unjudged)],
    tables: applyStartupGate(containers, tables),
  };
}

/** Lints the parts of one probe. `isGated` means that a startup probe keeps it from running on a standby. */
function lintParts(found: readonly ProbeResults[], isGated: boolean) {
  const items = found.map((part) => ({ part, ...lintProbe(part) }));
  const findings = items
    .flatMap((item) => item.findings)
    .filter(({ rule }) => !isGated || (rule !== "PROBE006" && rule !== "PROBE023"))
    .filter((item, index, all) => all.findIndex((other) => isSameFinding(item, other)) === index);
  // A script has one table: that of its first wait with an error, or else of its last.
  const judged = items.filter(({ part }) => needsTable(part));
  const isDecided = items.every(({ unjudged }) => unjudged.length === 0);
  const shown =
    judged.find((item) => item.findings.some(isError)) ?? (isDecided ? judged.at(-1) : undefined);
  return { items, findings, table: shown && buildTruthTable(shown.part) };
}

const isError = ({ severity }: Finding) => severity === "error";
/** The virtual shell has pipefail and curl, so an error about their absence explains none of its results. */
const isErrorInRun = (finding: Finding) =>
  isError(finding) && finding.rule !== "PROBE003" && finding.rule !== "PROBE004";
const needsTable = ({ isAboutLnd, parsed }: ProbeResults) => isAboutLnd && parsed.isHook !== true;

/** Keeps only the first note of each rule, since notes are about style. */
function dedupeNotes(findings: readonly Finding[]): readonly Finding[] {
  const seen = new Set<string>();
  return findings.filter(({ rule, severity }) => {
    if (severity !== "note") return true;
    return !seen.has(rule) && seen.add(rule);
  });
}

/**
 * Returns the liveness probes that never run on a standby because the startup probe does not pass
 * there.
 */
function findGatedLivenessProbes(
  { probes }: ParsedContainer,
  results: ReadonlyMap<ParsedProbe, ProbeResults>,
): readonly ParsedProbe[] {
  const startup = probes.find(({ probe }) => probe.role === "startup");
  if (startup === undefined) return [];
  if (results.get(startup)?.verdict("WAITING_TO_START") !== "no") return [];
  return probes.filter(({ probe }) => probe.role === "liveness");
}

/** Applies every rule to one probe, unless it has nothing to do with lnd. */
export function lintProbe(
  results: ProbeResults,
): Pick<Linted, "findings" | "notices"> & Required<Pick<Linted, "unjudged">> {
  if (!results.isAboutLnd) return { findings: [], notices: explainEarlyEnd(results), unjudged: [] };
  const { parsed, syntaxError, wait } = results;
  if (wait !== undefined && !wait.isForFiles && !wait.script.queriedLnd)
    return { findings: [], notices: [], unjudged: [explainUnknown(results)] };
  const isHook = parsed.isHook === true;
  const found = probeRules
    .filter(({ id }) => (id === "PROBE016") === isHook)
    .flatMap(({ id, check }) =>
      [...check(results)].map((match) =>
        createFinding(id, { ...match, subject: parsed.probe.name }),
      ),
    );
  // PROBE020 only says that a probe never passes. Drop it when another rule says why.
  const reasons = found.filter(({ rule }) => rule !== "PROBE020");
  // A single node has no standbys, so the rules about them explain nothing there.
  const explains = (finding: Finding) =>
    isErrorInRun(finding) && !(results.isSingleNode && /^PROBE00[67]$/.test(finding.rule));
  const findings = reasons.some(explains) ? reasons : found;
  // An error decides the verdict. A warning must not hide that the result is unknown.
  if (findings.some(isErrorInRun)) {
    return { findings, notices: [], unjudged: [] };
  }
  if (syntaxError !== undefined) {
    const { message, position } = syntaxError;
    const subject = parsed.probe.name;
    const reason = `${subject}: the script is not understood (${message}); check the command that queries lnd with --command`;
    return { findings, notices: [], unjudged: [{ subject, message: reason, position }] };
  }
  return { findings, notices: [], unjudged: isUnknown(results) ? [explainUnknown(results)] : [] };
}

/**
 * Returns whether a script that was only presumed to be a readiness probe has turned out not to be
 * one: it asks lnd for more than its state or getinfo, starts it, or never fails.
 */
function isOnlyUsingLnd(results: ProbeResults): boolean {
  const { parsed, role, commands } = results;
  if (parsed.hasNoLimit !== true || role === "waiter" || !results.script?.queriedLnd) return false;
  const isOtherCall = (call: CalledCommand) =>
    (call.name === "lncli" || queries(call, "info")) &&
    !queries(call, "state") &&
    !call.args.some((arg) => arg?.includes("getinfo"));
  const neverFails = evaluatedStates.every((state) => results.verdict(state) === "yes");
  return neverFails || results.startsLnd || commands.some(isOtherCall);
}

/** Returns whether a script's result is unknown in a state that matters for the contract. */
function isUnknown(results: ProbeResults): boolean {
  const { parsed, role, script, settings } = results;
  if (script === undefined) return false;
  if (
    results.wait !== undefined &&
    !lndStates.some((state) => goesOn(script, state) || goesOn(script, state, 1))
  )
    return true;
  if (results.startsLnd) return false;
  // A daemon that keeps unlocking the wallet never exits, so it has no result.
  if (results.unlocksWallet && script.isDaemon && script.unknown.size === 0) return false;
  // Neither has a container that only records the state, such as a metrics exporter.
  const mayDecide = /\b(?:if|case|grep|test|until|kubectl)\b|\[ |&&/.test(script.text);
  if (role === "waiter" && parsed.env !== undefined && !mayDecide && results.isWatcher)
    return false;
  // For a waiter or a hook, only the result on a standby matters.
  if (role === "waiter" || parsed.isHook === true)
    return results.verdict("WAITING_TO_START") === "unknown";
  return expectationsOf(role, settings.contract).some(
    ({ state, expected }) => expected !== "either" && results.verdict(state) === "unknown",
  );
}

/** Explains why a result is unknown, and points to the call of the program that it depends on. */
function explainUnknown({ parsed, script, wait, callsUnknownProgram }: ProbeResults): Unjudged {
  const { name, role } = parsed.probe;
  const unknown = [...(script?.unknown ?? [])];
  // grep's result is only unknown because its input is.
  const [program, command] =
    unknown.find(([item]) => !/^[ef]?grep$/.test(item)) ?? unknown[0] ?? [];
  let cause = "its result in lnd's states is unknown";
  if (wait?.isOverLimit)
    cause = `this wait was not run, because only the last ${maxWaits} loops of a script are`;
  else if (script?.abortReason !== undefined)
    cause = `the script was stopped because ${script.abortReason}`;
  else if (program !== undefined)
    cause = `its result depends on ${findProgramPath(program, command)}, which is not known here`;
  else if (wait !== undefined)
    cause = `run by itself, this wait ${script?.queriedLnd ? "succeeds in none of lnd's states" : "does not reach lnd"}`;
  // Only a probe is meant to run again and again, so only a probe is safe to run on this machine.
  let step = "check the command that queries lnd with --command";
  const isProbe = role !== "waiter" && parsed.hasNoLimit !== true;
  if (callsUnknownProgram && isProbe && script?.abortReason === undefined)
    step = "check --run-anything runs it on this machine";
  const reason = `${cause}; ${step}`;
  const position =
    (command && parsed.script?.text.position(command.range)) ?? parsed.probe.position;
  return { subject: name, message: `${name}: ${reason}`, ...(position && { position }) };
}

/** Returns a program's path as the script writes it. */
function findProgramPath(program: string, command: SimpleCommand | undefined): string {
  if (program === internalPrograms.connect) return "a connection through /dev/tcp";
  const words = (command?.words ?? []).map((word) => literalText(word) ?? "");
  return words.find((word) => word.endsWith(`/${program}`)) ?? program;
}

/** Names the line at which a script that calls lncli ended before it got there. */
function explainEarlyEnd({ script, parsed }: ProbeResults): readonly Notice[] {
  const run = script?.getRun("SERVER_ACTIVE");
  const last = [...(run?.commands ?? [])].at(-1);
  if (
    script === undefined ||
    script.queriedLnd ||
    last === undefined ||
    run?.exitCode === 0 ||
    !/\blncli\b/.test(script.text)
  )
    return [];
  const position = parsed.script?.text.position(last.range);
  return position === undefined
    ? []
    : [{ message: "the script stops here, before it queries lnd", position }];
}
