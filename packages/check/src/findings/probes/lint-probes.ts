import type { Deployment } from "../../model/deployment/deployment.ts";
import { expectationsOf } from "../../model/deployment/expectations.ts";
import { enablesElection, type LndSettings } from "../../model/deployment/lnd-settings.ts";
import type { ProbedContainer } from "../../model/deployment/probe.ts";
import type { ReadContainer, ReadProbe } from "../../model/deployment/read-probe.ts";
import type { Linted, LintSettings, Unjudged } from "../../model/file-kind.ts";
import type { Finding } from "../../model/finding.ts";
import { literalText, type SimpleCommand } from "../../model/scripts/syntax.ts";
import { createFinding } from "../rules/finding-of.ts";
import { judgeSettings, sameIdFindings } from "../settings/judge-settings.ts";
import { gatedTables } from "./gated-tables.ts";
import { PlayedProbe } from "./played-probe.ts";
import { buildTruthTable } from "./played-table.ts";
import { probeRules } from "./probe-rules/all-probe-rules.ts";

/** Runs a file's probes and applies the rules to them. Stores each probe's results in `played`. */
export async function lintProbes(
  { containers, notices, unjudged = [], nodes = [] }: Deployment,
  settings: LintSettings,
  played = new Map<ReadProbe, PlayedProbe>(),
): Promise<Linted> {
  const probes = containers.flatMap((container) => container.probes);
  const judgedNodes = nodes.filter(({ isFile, entries }) =>
    isFile === true ? entries.length > 0 : enablesElection(entries),
  );
  for (const read of probes) {
    played.set(read, await PlayedProbe.play(read, settings, settingsFor(read, nodes)));
  }
  const gated = new Set(containers.flatMap((container) => gatedLiveness(container, played)));
  const linted = [...played].map(([read, probe]) => {
    const item = lintProbe(probe);
    if (!gated.has(read)) return item;
    return { ...item, findings: item.findings.filter(({ rule }) => rule !== "PROBE006") };
  });
  const select = (predicate: (probe: PlayedProbe) => boolean): readonly ProbedContainer[] =>
    containers.flatMap(({ name, image, env, probes: all }) => {
      const selected = all.flatMap((read) => {
        const probe = played.get(read);
        return read.isHook !== true && probe !== undefined && predicate(probe) ? [read.probe] : [];
      });
      const fields = { ...(image !== undefined && { image }), ...(env !== undefined && { env }) };
      return selected.length === 0 ? [] : [{ name, ...fields, probes: selected }];
    });
  const judgedProbes = [...played.values()].filter((one) => one.isAboutLnd && !isReport(one));
  return {
    containers: select(({ isAboutLnd }) => isAboutLnd),
    unsimulated: select(({ callsUnknownProgram }) => callsUnknownProgram),
    findings: [
      ...dedupeNotes(linted.flatMap(({ findings }) => findings)),
      ...nodes.flatMap(judgeSettings),
      ...sameIdFindings(nodes),
    ],
    judged: judgedProbes.length + judgedNodes.length,
    notices: [...notices, ...linted.flatMap((item) => item.notices)],
    unjudged: [...unjudged, ...linted.flatMap((item) => item.unjudged)],
    tables: gatedTables(
      containers,
      [...played.values()].flatMap((probe) =>
        needsTable(probe) ? (buildTruthTable(probe) ?? []) : [],
      ),
    ),
  };
}

const needsTable = ({ isAboutLnd, read }: PlayedProbe) => isAboutLnd && read.isHook !== true;

/**
 * Returns the options of the lnd that a probe queries: the one in its container, or else the only
 * one.
 */
function settingsFor({ probe }: ReadProbe, nodes: readonly LndSettings[]): LndSettings["entries"] {
  const own = nodes.find(({ subject }) => probe.name.startsWith(`${subject},`));
  return (own ?? (nodes.length === 1 ? nodes[0] : undefined))?.entries ?? [];
}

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
function gatedLiveness(
  { probes }: ReadContainer,
  played: ReadonlyMap<ReadProbe, PlayedProbe>,
): readonly ReadProbe[] {
  const startup = probes.find(({ probe }) => probe.role === "startup");
  if (startup === undefined) return [];
  if (played.get(startup)?.verdict("WAITING_TO_START") !== "no") return [];
  return probes.filter(({ probe }) => probe.role === "liveness");
}

/** Applies every rule to one probe, unless it has nothing to do with lnd. */
export function lintProbe(
  played: PlayedProbe,
): Pick<Linted, "findings" | "notices"> & Required<Pick<Linted, "unjudged">> {
  if (!played.isAboutLnd) return { findings: [], notices: [], unjudged: [] };
  const { read, syntaxError } = played;
  const isHook = read.isHook === true;
  const found = probeRules
    .filter(({ id }) => (id === "PROBE016") === isHook)
    .flatMap(({ id, check }) =>
      [...check(played)].map((match) => createFinding(id, { ...match, subject: read.probe.name })),
    );
  // PROBE020 only says that a probe never passes. Drop it when another rule says why.
  const reasons = found.filter(({ rule }) => rule !== "PROBE020");
  const findings = reasons.some(({ severity }) => severity === "error") ? reasons : found;
  // An error decides the verdict. A warning must not hide that the result is unknown.
  if (findings.some(({ severity }) => severity === "error")) {
    return { findings, notices: [], unjudged: [] };
  }
  if (syntaxError !== undefined) {
    const { message, position } = syntaxError;
    const subject = read.probe.name;
    const reason = `${subject}: the script is not understood (${message}); fix its syntax, or check the part that queries lnd with --command`;
    return { findings, notices: [], unjudged: [{ subject, message: reason, position }] };
  }
  return { findings, notices: [], unjudged: isUnknown(played) ? [explainUnknown(played)] : [] };
}

/**
 * Returns whether a standalone script only reports on a node: it succeeds whatever lnd answers, or its result depends
 * on the node's channels or invoices. Such a script is no evidence for the contract, and none against it.
 */
function isReport(played: PlayedProbe): boolean {
  const { read, role, script } = played;
  if (read.hasNoLimit !== true || role === "waiter" || played.changesLnd) return false;
  const dependsOnData = !played.callsUnknownProgram && (script?.unknown.size ?? 0) > 0;
  return dependsOnData || (played.isTask && script?.unknown.size === 0);
}

/** Returns whether a script's result is unknown in a state that matters for the contract. */
function isUnknown(played: PlayedProbe): boolean {
  const { read, role, script, settings } = played;
  if (read.probe.action.kind !== "exec" || isReport(played)) return false;
  // A daemon that keeps unlocking the wallet has no result to know.
  if (played.opensWallet && script?.isWatcher && script.unknown.size === 0) return false;
  // A waiter or task only has to be known on a standby. What it does once lnd serves does not
  // matter.
  if (role === "waiter" || read.isHook === true || played.changesLnd) {
    return played.verdict("WAITING_TO_START") === "unknown";
  }
  return expectationsOf(role, settings.contract).some(
    ({ state, expected }) => expected !== "either" && played.verdict(state) === "unknown",
  );
}

/** Says why a result is unknown, with the line of the program that it depends on. */
function explainUnknown({ read, script, callsUnknownProgram }: PlayedProbe): Unjudged {
  const { name } = read.probe;
  const [program, command] = [...(script?.unknown ?? [])][0] ?? [];
  let reason = "its result in lnd's states is unknown";
  if (script?.abortReason !== undefined) {
    reason = `the script was stopped because ${script.abortReason}; check the part that queries lnd with --command`;
  } else if (program !== undefined) {
    reason = `its result depends on ${findProgramPath(program, command)}, which is not known here`;
    if (callsUnknownProgram) reason += "; check --run-anything runs it on this machine";
  }
  const position = (command && read.script?.text.position(command.range)) ?? read.probe.position;
  return { subject: name, message: `${name}: ${reason}`, ...(position && { position }) };
}

/** Returns a program's path as the script writes it. */
function findProgramPath(program: string, command: SimpleCommand | undefined): string {
  const words = (command?.words ?? []).map((word) => literalText(word) ?? "");
  return words.find((word) => word.endsWith(`/${program}`)) ?? program;
}
