import type { HeldState } from "../../model/check-report.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import { isElected, type LndSettings } from "../../model/deployment/lnd-settings.ts";
import type { ReadContainer, ReadProbe } from "../../model/deployment/read-probe.ts";
import type { Linted, LintSettings, Unjudged } from "../../model/file-kind.ts";
import type { Finding } from "../../model/finding.ts";
import { literalOf, type SimpleCommand } from "../../model/scripts/syntax.ts";
import { findingOf } from "../rules/finding-of.ts";
import { judgeSettings, sameIdFindings } from "../settings/judge-settings.ts";
import { gatedTables } from "./gated-tables.ts";
import { PlayedProbe } from "./played-probe.ts";
import { tableOf } from "./played-table.ts";
import { probeRules } from "./probe-rules/all-probe-rules.ts";

/** Applies the rules to the probes of a file, and keeps what each probe says in `played`. */
export async function lintProbes(
  { containers, notices, unjudged = [], nodes = [] }: Deployment,
  settings: LintSettings,
  played = new Map<ReadProbe, PlayedProbe>(),
): Promise<Linted> {
  const probes = containers.flatMap((container) => container.probes);
  const judgedNodes = nodes.filter((node) => node.isFile === true || isElected(node.entries));
  for (const read of probes) {
    played.set(read, await PlayedProbe.play(read, settings, settingsFor(read, nodes)));
  }
  const gated = new Set(containers.flatMap((container) => gatedLiveness(container, played)));
  const linted = [...played].map(([read, probe]) => {
    const one = lintProbe(probe);
    if (!gated.has(read)) return one;
    return { ...one, findings: one.findings.filter(({ rule }) => rule !== "PROBE006") };
  });
  const isAsking = (read: ReadProbe) => played.get(read)?.isAboutLnd === true;
  return {
    containers: containers.flatMap(({ name, image, env, probes: read }) => {
      const own = read
        .filter((one) => one.isHook !== true && isAsking(one))
        .map(({ probe }) => probe);
      const parts = { ...(image !== undefined && { image }), ...(env !== undefined && { env }) };
      return own.length === 0 ? [] : [{ name, ...parts, probes: own }];
    }),
    findings: [
      ...onceEach(linted.flatMap(({ findings }) => findings)),
      ...nodes.flatMap(judgeSettings),
      ...sameIdFindings(nodes),
    ],
    judged: probes.filter(isAsking).length + judgedNodes.length,
    notices: [...notices, ...linted.flatMap((one) => one.notices)],
    unjudged: [...unjudged, ...linted.flatMap((one) => one.unjudged)],
    tables: gatedTables(
      containers,
      [...played.values()].flatMap((probe) => (isTabled(probe) ? (tableOf(probe) ?? []) : [])),
    ),
  };
}

const isTabled = ({ isAboutLnd, read }: PlayedProbe) => isAboutLnd && read.isHook !== true;

/** The settings of the lnd that a probe asks: of its container, or of the only lnd. */
function settingsFor({ probe }: ReadProbe, nodes: readonly LndSettings[]): LndSettings["entries"] {
  const own = nodes.find(({ subject }) => probe.name.startsWith(`${subject},`));
  return (own ?? (nodes.length === 1 ? nodes[0] : undefined))?.entries ?? [];
}

/** Notes say something about a habit: the first of each rule is enough. */
function onceEach(findings: readonly Finding[]): readonly Finding[] {
  const seen = new Set<string>();
  return findings.filter(({ rule, severity }) => {
    if (severity !== "note") return true;
    return !seen.has(rule) && seen.add(rule);
  });
}

/**
 * Liveness probes that never run on a standby, because its startup probe has not passed: that one is judged instead.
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

/** Applies every rule to one probe. One that does not ask lnd is no matter of theirs. */
export function lintProbe(
  played: PlayedProbe,
): Pick<Linted, "findings" | "notices"> & Required<Pick<Linted, "unjudged">> {
  if (!played.isAboutLnd) return { findings: [], notices: [], unjudged: [] };
  const { read, syntaxError } = played;
  const isHook = read.isHook === true;
  const found = probeRules
    .filter(({ id }) => (id === "PROBE016") === isHook)
    .flatMap(({ id, check }) =>
      [...check(played)].map((match) => findingOf(id, { ...match, subject: read.probe.name })),
    );
  // A rule that knows the reason says enough.
  const reasons = found.filter(({ rule }) => rule !== "PROBE020");
  const findings = reasons.some(({ severity }) => severity === "error") ? reasons : found;
  if (findings.length > 0) return { findings, notices: [], unjudged: [] };
  if (syntaxError !== undefined) {
    const { message, position } = syntaxError;
    const said = `${read.probe.name}: the script is not understood (${message}), so rules about it are left out`;
    return { findings, notices: [{ message: said, position }], unjudged: [unknownResult(played)] };
  }
  return { findings, notices: [], unjudged: isUnknown(played) ? [unknownResult(played)] : [] };
}

/** Whether a script's result is unknown for a standby and for a serving node. */
function isUnknown(played: PlayedProbe): boolean {
  if (played.read.probe.action.kind !== "exec") return false;
  // One that opens the wallet again and again does not have to say more.
  if (played.opensWallet && played.script?.isWatcher && played.script.unknown.size === 0) {
    return false;
  }
  const isOpen = (state: HeldState) => played.verdict(state) === "unknown";
  return isOpen("WAITING_TO_START") && isOpen("SERVER_ACTIVE");
}

/** Names the program that the result depends on, and its line. */
function unknownResult(played: PlayedProbe): Unjudged {
  const { name, position } = played.read.probe;
  const [program, command] = [...(played.script?.unknown ?? [])][0] ?? [];
  const reason =
    program === undefined
      ? "its result in lnd's states is unknown"
      : `its result depends on ${pathOf(program, command)}, which is not known here`;
  const place = command && played.read.script?.text.position(command.range);
  return {
    subject: name,
    message: `${name}: ${reason}`,
    ...((place ?? position) && { position: place ?? position }),
  };
}

/** A program with its folder, if the script names that. */
function pathOf(program: string, command: SimpleCommand | undefined): string {
  const words = (command?.words ?? []).map((word) => literalOf(word) ?? "");
  return words.find((word) => word.endsWith(`/${program}`)) ?? program;
}
