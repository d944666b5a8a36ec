import { hasChange } from "@leaderlab/lnd-sim";
import { leaderSettingFlags, readLeaderSettings } from "@leaderlab/lnd-sim/leader-settings";
import {
  defaultProbe,
  defaultTakeover,
  electionOptions,
  explainBadCheck,
  explainLateNotice,
  explainSplitBrainOutage,
  listCosts,
  noticesInTime,
  splitBrainOutageMs,
  suggestSettings,
  type TimingSettings,
  worstCaseOf,
} from "@leaderlab/lnd-timing";
import {
  type ConfEntry,
  enablesElection,
  findLastEntry,
  type LndSettings,
} from "../../model/deployment/lnd-settings.ts";
import type { Finding } from "../../model/finding.ts";
import { createFinding } from "../rules/create-finding.ts";
import { ruleTable } from "../rules/rule-table.ts";

/** Checks that the election timings are consistent, and that each node has its own ID. */
export function lintElectionSettings(
  settings: LndSettings,
  etcdLatencyMs?: number,
): readonly Finding[] {
  if (!enablesElection(settings.entries)) return [];
  const neverStepsDown = versionFindings(settings);
  return [
    ...(neverStepsDown.length > 0 ? neverStepsDown : timeFindings(settings, etcdLatencyMs)),
    ...idFindings(settings),
    ...shutdownFindings(settings),
  ];
}

interface FindingOptions extends Partial<Pick<Finding, "edits" | "severity">> {
  readonly advice?: string | undefined;
}

/** Creates a finding about one option. For an option in a Secret, the rule's title replaces the message. */
export function settingFinding(
  subject: string,
  rule: "TIME001" | "TIME002" | "TIME003" | "TIME004" | "START006",
  message: string,
  { position, isSecret }: Pick<ConfEntry, "position" | "isSecret">,
  { edits, severity, advice }: FindingOptions = {},
): Finding {
  if (isSecret !== true)
    return createFinding(rule, { subject, message, position, edits, severity, advice });
  return createFinding(rule, {
    subject,
    message: `${ruleTable[rule].title} (in lnd.conf, whose content is secret)`,
    position,
    severity,
  });
}

/** Reports a version of lnd that has no leader health check. */
function versionFindings({ subject, entries, effective }: LndSettings): readonly Finding[] {
  const release = effective?.release;
  const enabled = findLastEntry(entries, "cluster.enable-leader-election");
  if (enabled === undefined || release === undefined || hasChange(release, "leaderCheck"))
    return [];
  const message =
    "lnd before 0.18.3 never checks whether it still leads: a leader that loses etcd keeps running next to its successor";
  return [
    createFinding("TIME001", {
      subject,
      message,
      position: enabled.position,
      advice: "Upgrade the image to lnd 0.18.3 or later.",
    }),
  ];
}

function shutdownFindings({ subject, effective }: LndSettings): readonly Finding[] {
  const position = effective?.shutdown.swallowedAt;
  const message =
    "lnd runs as a child of the shell and never gets SIGTERM: it is killed without resigning, so every stop costs a session TTL";
  return position === undefined ? [] : [createFinding("START008", { subject, message, position })];
}

function timeFindings(settings: LndSettings, etcdLatencyMs?: number): readonly Finding[] {
  const { subject, entries } = settings;
  const configured = leaderSettingFlags.flatMap((name) => findLastEntry(entries, name) ?? []);
  const invalidEntry = configured.find((entry) => parseElection([entry]) === undefined);
  if (invalidEntry !== undefined) {
    const { name, value } = invalidEntry;
    const message = `lnd refuses to start: it cannot read ${name}=${value}`;
    // A value with a variable is only known when the node starts.
    return /\$|\{\{/.test(value) ? [] : [settingFinding(subject, "TIME001", message, invalidEntry)];
  }
  const election = parseElection(configured, etcdLatencyMs);
  if (election === undefined) return [];
  const badCheck = explainBadCheck(election);
  if (badCheck === undefined && noticesInTime(election)) return [];
  const checks = configured.filter(({ name }) => name.startsWith("healthcheck."));
  const anchor =
    (election.leaderCheck.attempts <= 0
      ? findLastEntry(entries, "healthcheck.leader.attempts")
      : findLastEntry(entries, "cluster.leader-session-ttl")) ??
    checks.at(-1) ??
    findLastEntry(entries, "cluster.enable-leader-election");
  if (anchor === undefined) return [];
  if (badCheck !== undefined) {
    const culprit = checks.find(({ name }) => badCheck.startsWith(name)) ?? anchor;
    return [settingFinding(subject, "TIME001", badCheck, culprit)];
  }
  return [
    settingFinding(
      subject,
      "TIME001",
      explainLateNotice(election),
      anchor,
      suggestFix(election, settings, anchor),
    ),
  ];
}

/** A restart or upgrade of etcd can cause an outage of up to this length. */
const shortOutageMs = 60_000;

/** Returns a note if a short etcd outage can cause split brain. */
export function lintOutageTolerance(
  settings: LndSettings,
  etcdLatencyMs?: number,
): readonly Finding[] {
  const sound = readSoundTimings(settings, etcdLatencyMs);
  if (sound === undefined || splitBrainOutageMs(sound.timings) >= shortOutageMs) return [];
  const message = explainSplitBrainOutage(sound.timings);
  return [settingFinding(settings.subject, "TIME003", message, sound.anchor)];
}

/**
 * Returns the timings of a node with an election, and the entry at which to report a note about
 * them. Returns undefined if they are not known, or if they break TIME001, which says more.
 */
export function readSoundTimings(settings: LndSettings, etcdLatencyMs: number | undefined) {
  const { entries, effective } = settings;
  const enabled = findLastEntry(entries, "cluster.enable-leader-election");
  const ttl = findLastEntry(entries, "cluster.leader-session-ttl");
  if (enabled === undefined || !enablesElection(entries)) return undefined;
  // The TTL may be set in a part of the configuration that could not be read.
  if (ttl === undefined && (effective === undefined || effective.gaps.length > 0)) return undefined;
  const timings = parseElection(
    leaderSettingFlags.flatMap((name) => findLastEntry(entries, name) ?? []),
    etcdLatencyMs,
  );
  const errors = [...versionFindings(settings), ...timeFindings(settings, etcdLatencyMs)];
  return timings === undefined || errors.length > 0
    ? undefined
    : { timings, anchor: ttl ?? enabled };
}

/** Parses the election settings. Returns undefined if lnd would reject one of the values. */
function parseElection(
  entries: readonly ConfEntry[],
  etcdLatencyMs = 0,
): TimingSettings | undefined {
  try {
    const configured = Object.fromEntries(entries.map(({ name, value }) => [name, value]));
    const { sessionTtlSeconds, leaderCheck } = readLeaderSettings(undefined, configured);
    const rest = { probe: defaultProbe, takeover: defaultTakeover, etcdLatencyMs };
    return { ttlSeconds: sessionTtlSeconds, leaderCheck, ...rest };
  } catch {
    return undefined;
  }
}

/**
 * Returns edits that apply what `leaderlab timing` suggests, and advice that names their costs. If
 * the TTL cannot be edited, only the health check is changed.
 */
function suggestFix(
  election: TimingSettings,
  { entries, isFile }: LndSettings,
  anchor: ConfEntry,
): FindingOptions {
  const isPostgres = findLastEntry(entries, "db.backend")?.value === "postgres";
  const current: TimingSettings = { ...election, database: isPostgres ? "postgres" : "etcd" };
  const before = Object.values(electionOptions(current));
  for (const target of [{}, { maxOutageMs: worstCaseOf(current).outageMs }]) {
    const { settings } = suggestSettings(current, target);
    const after = Object.entries(electionOptions(settings));
    const changed = after.filter(([, value], index) => value !== before[index]);
    const edits = changed.flatMap(([name, text]) => {
      const entry = findLastEntry(entries, name);
      if (entry !== undefined) {
        // A value that comes from a variable is not written at its position.
        const { column, endColumn } = entry.valuePosition;
        return endColumn - column - entry.value.length <= 2
          ? [{ position: entry.valuePosition, text }]
          : [];
      }
      return isFile === true ? [insertLineAfter(anchor, `${name}=${text}`)] : [];
    });
    if (edits.length !== changed.length) continue;
    const costs = listCosts(current, settings);
    if (costs.length === 0) return { edits };
    const lines = changed.map(([name, text]) => `${name}=${text}`).join(" and ");
    return {
      edits,
      advice: `Set ${lines}. The cost: ${costs.join("; ")}. \`leaderlab timing\` suggests other values.`,
    };
  }
  return {};
}

function insertLineAfter({ position }: ConfEntry, line: string) {
  const { file, endLine, endColumn } = position;
  const at = { file, line: endLine, column: endColumn, endLine, endColumn };
  return { position: at, text: `\n${line}` };
}

/**
 * Checks `cluster.id`. It defaults to the hostname, which cloned machines and some containers
 * share.
 */
function idFindings({
  subject,
  entries,
  nodes = 1,
  hasOwnHostname = false,
}: LndSettings): readonly Finding[] {
  const enabled = findLastEntry(entries, "cluster.enable-leader-election");
  const id = findLastEntry(entries, "cluster.id");
  if (enabled === undefined) return [];
  if (id === undefined) {
    if (hasOwnHostname) return [];
    const message =
      "cluster.id is not set: it defaults to the hostname, and two nodes with the same hostname would both lead";
    return [settingFinding(subject, "TIME002", message, enabled, { severity: "warning" })];
  }
  if (nodes < 2 || id.isOwn === true) return [];
  const message = `each of the ${nodes} nodes has the cluster.id ${id.value}: all of them would believe that they lead`;
  return [settingFinding(subject, "TIME002", message, id)];
}

/** Returns the errors for replicas and nodes of one election that have the same ID. */
export function findSharedIds(nodes: readonly LndSettings[]): readonly Finding[] {
  const errors = nodes.flatMap(idFindings).filter(({ severity }) => severity === "error");
  return [...errors, ...sameIdFindings(nodes, undefined, () => "")];
}

/**
 * Returns a finding for each node that has the same ID as an earlier one. `describe` names the node
 * in the message.
 */
export function sameIdFindings(
  nodeSettings: readonly LndSettings[],
  describe: (node: LndSettings) => string = () => "it",
  getElection: (node: LndSettings) => string | undefined = (node) => node.effective?.electionKey,
): readonly Finding[] {
  const seen = new Map<string, string>();
  return nodeSettings.flatMap((node) => {
    const { subject, entries } = node;
    const id = findLastEntry(entries, "cluster.id");
    if (id === undefined || id.isOwn === true || !enablesElection(entries)) return [];
    const key = `${getElection(node)} ${id.value}`;
    const first = seen.get(key);
    seen.set(key, first ?? subject);
    if (first === undefined) return [];
    const message = `${describe(node)} has the cluster.id ${id.value} of ${first}: both would believe that they lead`;
    return [settingFinding(subject, "TIME002", message, id)];
  });
}
