import { explainMissingLeaderCheck } from "@leaderlab/experiments/release-notices";
import {
  computeTimings,
  describeLeaseLoss,
  describeOutageHarm,
  describeShutdown,
  describeTables,
  explainAdviceLimit,
  explainLateNotice,
  explainSplitBrainOutage,
  grantedTtlMs,
  hasHandover,
  listCosts,
  listGains,
  noticesInTime,
  profileAdvice,
  type Suggestion,
  seconds,
  suggestProfile,
  type TimingName,
  type TimingSettings,
  timingCaveats,
  timingOf,
  toConfLines,
  toleratedOutageMs,
} from "@leaderlab/lnd-timing";
import { formatCommand } from "@leaderlab/text";
import type { Style } from "../terminal/style.ts";
import { formatMissing } from "../terminal/verdict-text.ts";
import { hasSettingFlags, type TimedNode } from "./timed-node.ts";
import type { TargetVerdict } from "./timing-verdict.ts";

/** The settings suggested for a node. */
export interface Suggestions {
  /** Undefined if there is no target. */
  readonly verdict?: TargetVerdict;
  /** Undefined if the target cannot be judged, or if there is neither a target nor a conflict. */
  readonly suggestion?: Suggestion | undefined;
}

/** Renders the top of a node's report: the verdict, what to set and its cost, and then the current worst cases. */
export function renderAnswer(
  node: TimedNode,
  suggestions: Suggestions,
  style: Style,
  isVerbose = false,
): string {
  const [headline, probeLag] = describeWorstCase(node);
  const conflict = `These settings conflict: ${explainLateNotice(node.settings)}.`;
  const upgrade = explainMissingLeaderCheck(node.release);
  const lines = [
    ...(upgrade === undefined ? [] : [style.bad(upgrade)]),
    ...describeMissingSettings(node, style),
    ...renderVerdict(suggestions.verdict, style),
    ...renderAdvice(node, suggestions, style, isVerbose),
    "",
    "With your current settings:",
    ...(noticesInTime(node.settings) ? [] : [style.bad(conflict)]),
    style.bold(headline),
    ...(isVerbose ? [probeLag] : []),
    describeTakeover(node, isVerbose),
    node.settings.watchdog ? describeGuards(node) : describeDatabase(node),
    ...warnOfEtcdOutage(node.settings, isVerbose),
  ];
  return `${lines.join("\n")}\n`;
}

function renderVerdict(verdict: TargetVerdict | undefined, style: Style): readonly string[] {
  if (verdict === undefined) return [];
  const { exceeded, missing } = verdict;
  if (exceeded.length > 0)
    return [style.bad("Your settings miss the target:"), ...exceeded.map((text) => `  ${text}`)];
  if (missing.length > 0) return formatMissing(missing);
  return [style.good("The target holds with these settings.")];
}

/** Warns if a file has no timing options, or has them but does not enable the election. */
function describeMissingSettings(node: TimedNode, style: Style): string[] {
  const { name, lacksSettings, lacksElection } = node;
  if (lacksSettings)
    return [
      `Found no settings for timing in ${name}, so this uses ${hasSettingFlags(node) ? "your flags and " : ""}lnd's defaults.`,
    ];
  const warning = `${name} does not set cluster.enable-leader-election=true. Without it, every node serves at once, and none of the times below apply.`;
  return lacksElection ? [style.bad(warning)] : [];
}

/** Names the length of an etcd outage from which the worst cases no longer hold. */
function warnOfEtcdOutage(settings: TimingSettings, isVerbose: boolean): string[] {
  if (isVerbose && !settings.watchdog)
    return [
      `Warning: with your current settings, ${explainSplitBrainOutage(settings)}. To see how:`,
      `  ${formatCommand(["scenario", "run", "three-leaders"])}`,
    ];
  const outage = seconds(toleratedOutageMs(settings));
  return [
    `Warning: at TTL ${seconds(grantedTtlMs(settings))}, an etcd outage of ${outage} or more can ${describeOutageHarm(settings)}.`,
  ];
}

/** Answers the two questions that the command is asked: how long without a leader, and with two. */
function describeWorstCase({ settings }: TimedNode): [headline: string, probeLag: string] {
  const timings = computeTimings(settings);
  const maxMs = (name: TimingName) => timingOf(timings, name).maxMs;
  const lasting = (name: TimingName) =>
    Number.isFinite(maxMs(name)) ? `for ${seconds(maxMs(name))}` : "forever";
  const splitBrain =
    maxMs("overlapCut") >= maxMs("overlapPaused")
      ? `${lasting("overlapCut")} in a partition`
      : `${lasting("overlapPaused")} after a pause`;
  const afterExit = hasHandover(settings)
    ? `${lasting("outageAfterStop")} after a planned stop or a crash of lnd, or `
    : "";
  return [
    `Worst case: no leader ${afterExit}${lasting("outageAfterCrash")} after ${describeLeaseLoss(settings)}, and split brain ${splitBrain}.`,
    `The readiness probe lags behind: it can show no ready node ${lasting("outageSeen")}, and two ${lasting("overlapSeen")}.`,
  ];
}

/** Describes the assumed takeover time, which a real node can far exceed. */
function describeTakeover(
  { settings: { takeover }, tables, isTakeoverKnown }: TimedNode,
  isVerbose: boolean,
): string {
  const { caveat } = describeTables(tables);
  const assumption = `This assumes a takeover of up to ${seconds(takeover.maxMs)}`;
  if (isTakeoverKnown) return `${assumption}. ${caveat}`;
  const evidence = isVerbose
    ? " lnd 0.21 made 637 etcd calls when empty, and 8,756 with 10 channels, 300 invoices and 200 payments. 0.22 makes 2,000 more."
    : "";
  return `${assumption}, as for a new node with no graph. ${caveat} Then pass --takeover.${evidence}`;
}

/** Says which safeguards the times are for. */
function describeGuards({ settings, hasFence }: TimedNode): string {
  const limit = timingCaveats.watchdog;
  if (settings.database === "postgres") {
    const handover = hasHandover(settings) ? ", its handover" : "";
    const doubt = hasFence ? "" : ", but nothing that you passed shows a fence";
    const load = hasHandover(settings) ? ` ${timingCaveats.handover}` : "";
    return `These times are for lnd with the watchdog${handover} and the fence${doubt}.${load} ${limit} ${timingCaveats.postgres}`;
  }
  const handover = settings.handover ? " They leave out the handover, which is unsafe there." : "";
  return `These times are for lnd with the watchdog, and with its data in etcd, which has no fence.${handover} ${limit}`;
}

/** Says which database the times are for, and what they assume about it. */
function describeDatabase({ backend, settings }: TimedNode): string {
  const limit = describeShutdown(settings);
  if (backend === "etcd") return `lnd's data is in etcd. ${limit}`;
  if (backend === "postgres")
    return `These times are for lnd without the watchdog and the fence. ${limit} ${timingCaveats.postgres}`;
  const reason =
    backend === undefined ? "db.backend is not set" : `Nodes cannot share db.backend=${backend}`;
  return `${reason}, so these times assume data in etcd. ${limit}`;
}

/** Renders the changes that meet the target or, without one, those that lead to the tested profile. */
function renderAdvice(
  node: TimedNode,
  { verdict, suggestion: found }: Suggestions,
  style: Style,
  isVerbose: boolean,
): string[] {
  const { settings } = node;
  const hasTarget = verdict !== undefined;
  const suggestion = hasTarget ? found : (found ?? suggestProfile(settings));
  if (suggestion === undefined) return [];
  const hint =
    "If you already use the handover, pass --handover; if not, see docs/guides/one-node-to-cluster.md.";
  const handover = hasHandover(settings) ? [] : [`${profileAdvice.withHandover} ${hint}`];
  if (hasTarget && suggestion.isMet && suggestion.changes.length === 0) return handover;
  const heading = chooseHeading(settings, suggestion, verdict);
  return [
    ...handover,
    suggestion.isMet ? style.good(heading) : style.bad(heading),
    ...renderChanges(node, suggestion, style, { isVerbose, hasCaveats: isVerbose || hasTarget }),
  ];
}

function chooseHeading(
  settings: TimingSettings,
  { isMet, changes }: Suggestion,
  verdict: TargetVerdict | undefined,
): string {
  // Settings that are within the limits get a suggestion only if they conflict.
  const isWithinLimits = verdict?.exceeded.length === 0;
  if (!isMet) return `No settings ${isWithinLimits ? "without a conflict " : ""}meet the target.`;
  const action =
    changes.length === 0 ? "keep your settings, which are the tested ones." : "set this:";
  const purpose = isWithinLimits ? "to resolve the conflict" : "to meet the target";
  const sentence = verdict === undefined ? action : `${purpose}, ${action}`;
  return hasHandover(settings)
    ? sentence.replace(/^./, (letter) => letter.toUpperCase())
    : `Without the handover, ${sentence}`;
}

/**
 * Renders a suggestion's changes, its costs and its gains. With `hasCaveats`, it adds the longest
 * etcd outage that the new settings tolerate, and the suggestion's other remarks.
 */
function renderChanges(
  { settings, isConf }: TimedNode,
  suggestion: Suggestion,
  style: Style,
  { isVerbose, hasCaveats }: { readonly isVerbose: boolean; readonly hasCaveats: boolean },
): string[] {
  const { changes, remarks } = suggestion;
  const costs = listCosts(settings, suggestion.settings);
  const notes = hasCaveats ? remarks.filter((remark) => !costs.includes(remark)) : [];
  // The warning about etcd outages gives the limit for the current TTL, and a cost gives a lower one.
  const showsLimit =
    hasCaveats && toleratedOutageMs(suggestion.settings) > toleratedOutageMs(settings);
  const label = (name: string, clauses: readonly string[]) =>
    clauses.map((clause) => `${name}: ${clause}.`);
  return [
    ...(isConf ? toConfLines(changes) : changes),
    ...label("Cost", costs).map((line) => style.bold(line)),
    ...label(
      "Gain",
      isVerbose ? describeGains(settings, suggestion) : listGains(settings, suggestion.settings),
    ),
    ...label("Limit", showsLimit ? [explainAdviceLimit(suggestion.settings)] : []),
    ...label("Note", notes).map((line) => style.dim(line)),
  ].map((line) => `  ${line}`);
}

/** Lists what a suggestion improves, so that the reader can weigh it against its costs. */
function describeGains(before: TimingSettings, { settings: after }: Suggestion): string[] {
  const resolvesConflict = !noticesInTime(before) && noticesInTime(after);
  return [
    ...listGains(before, after),
    ...(resolvesConflict ? ["`leaderlab check` no longer reports the conflict as an error"] : []),
  ];
}
