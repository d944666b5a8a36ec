import { type HarmKind, harmKinds, harmWords } from "@leaderlab/lnd-cluster/state";
import { pluralize } from "@leaderlab/options";
import {
  type HarmSummary,
  summarizeHarm,
  type Trial,
} from "../../src/incident/analysis-progress.ts";
import type { Bounds } from "../../src/incident/calculate-bounds.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { classes } from "../ui/classes.ts";

/** The trials of an incident before and after a suggested change. */
export interface ComparedTrials {
  readonly before: readonly Trial[];
  /** Indexed by phase. */
  readonly after: readonly Trial[] | undefined;
}

/** Formats the length of a period, which may be empty or endless. */
export function formatHarm(ms: number): string {
  if (ms === 0) return "none";
  return Number.isFinite(ms) ? formatDuration(ms) : "forever";
}

/** Formats how often something happened, as in `in 4 of 60 runs`. */
export function formatFrequency({ affectedRuns, runs }: HarmSummary): string {
  return `in ${affectedRuns} of ${pluralize(runs, "run")}`;
}

/** The worst value of each kind of harm, and the number of runs in which it occurred. */
export function HarmFigures(trials: ComparedTrials) {
  return (
    <dl class="incident-figures">
      {harmKinds.map((kind) => (
        <div key={kind} class="incident-card">
          <dt class="quiet">{harmWords[kind]}, worst run</dt>
          <dd data-harm={kind}>
            <HarmFigure {...trials} kind={kind} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function HarmFigure({ kind, ...trials }: ComparedTrials & { kind: HarmKind }) {
  if (trials.before.length === 0) return <strong class="quiet">–</strong>;
  const before = summarizeHarm(trials.before, kind);
  const after = trials.after && summarizeHarm(trials.after, kind);
  const change = after ? `; with the change, in ${after.affectedRuns}` : "";
  return (
    <>
      <strong class={classes(before.worstMs > 0 && "bad")}>{formatHarm(before.worstMs)}</strong>
      {after && (
        <>
          <span class="unseen"> before, </span>
          <span class="becomes" aria-hidden="true">
            {" → "}
          </span>
          <strong class={classes(after.worstMs > before.worstMs && "bad")}>
            {formatHarm(after.worstMs)}
          </strong>
          <span class="unseen"> after</span>
        </>
      )}
      <span class="frequency quiet">{` ${formatFrequency(before)}${change}`}</span>
    </>
  );
}

/** The bounds that are known before the first run. */
export function CalculatedBounds({ noLeaderMs, splitBrainMs, assumptions }: Bounds) {
  const lasting = (ms: number) =>
    Number.isFinite(ms) ? `for up to ${formatDuration(ms)}` : "without a limit";
  return (
    <p class="incident-card" data-part="bounds">
      Calculated from your settings: after a crash, the cluster has no leader{" "}
      <strong>{lasting(noLeaderMs)}</strong>. If the leader is partitioned or frozen, split brain
      can last <strong>{lasting(splitBrainMs)}</strong>. {assumptions}
    </p>
  );
}
