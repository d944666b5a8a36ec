import { formatSeconds } from "@leaderlab/clock";
import { isPartition } from "@leaderlab/cluster-faults";
import { pluralize } from "@leaderlab/text";
import { formatDuration } from "../view/format-time.ts";
import type { Headline } from "../view/headline.ts";
import type { Incident, LaneSpan, TimelineLane } from "../view/lanes.ts";
import { type DisplayedState, type NodeView, viewNodes } from "../view/node-view.ts";
import type { RaceFinding, RaceReport } from "./race-report.ts";
import type { Cast, KeyView, ProcessView, Scene } from "./scene.ts";
import { viewStores } from "./view-stores.ts";

const laneCaptions: Partial<Record<LaneSpan["appearance"], string>> = {
  leads: "working",
  runs: "standby",
};

/** Presents a recorded race: the copies of the user's program, and the backend that they share. */
export class RaceCast implements Cast {
  readonly incidents: readonly Incident[];
  readonly #report: RaceReport;

  constructor(report: RaceReport) {
    this.#report = report;
    this.incidents = report.findings
      .filter(({ isAccepted }) => !isAccepted)
      .map(({ kind, fromMs, toMs }) => ({
        window: kind === "none" ? "noLeader" : "overlap",
        fromMs,
        toMs,
      }));
  }

  lanes(lanes: readonly TimelineLane[]): readonly TimelineLane[] {
    const relabel = (span: LaneSpan) => ({
      ...span,
      caption: laneCaptions[span.appearance] ?? span.caption,
    });
    return lanes
      .filter(({ kind }) => kind === "node" || kind === "members")
      .map((lane) => ({ ...lane, spans: lane.spans.map(relabel) }));
  }

  scene(state: DisplayedState, atMs: number): Scene {
    const { backend, findings, keys, copies } = this.#report;
    const finding = findings.find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs);
    const nodes = viewNodes(state);
    const processes = copies.map((name) =>
      this.#viewCopy(
        name,
        nodes.find((node) => node.name === name),
        state,
        atMs,
        finding,
      ),
    );
    const working = processes.filter(({ appearance }) => /^(leads|keyless)$/.test(appearance));
    const showsKeys = keys.some(({ copy }) => copy !== null) && state.members.length === 0;
    const stores = backend.isBuiltIn
      ? viewStores(state)
      : [
          {
            name: "backend",
            appearance: "follows",
            caption: backend.name,
            partitionedFrom: [],
            clientNodes: [],
          } as const,
        ];
    const count = working.length;
    return {
      headline: describeRace(working, finding),
      processesTitle: `${pluralize(copies.length, "copy", "copies")} of your program`,
      processes,
      work: {
        caption:
          ["not running", "running once", "running twice"][count] ?? `running ${count} times`,
        isProblem: count > 1,
      },
      storesTitle: "Lock service",
      stores: showsKeys ? [] : stores,
      ...(showsKeys && {
        keys: {
          title: state.isEtcdRunning ? "Their keys in etcd" : "etcd is down",
          rows: copies.map((name) => this.#viewKey(name, atMs)),
        },
      }),
    };
  }

  #viewCopy(
    name: string,
    node: NodeView | undefined,
    { faults }: DisplayedState,
    atMs: number,
    finding: RaceFinding | undefined,
  ): ProcessView {
    const { output, work } = this.#report;
    const isPartitioned = faults.some(
      ({ spec }) => isPartition(spec) && [name, "*"].includes(spec.link.split(":")[0] ?? ""),
    );
    const note = output.findLast((entry) => entry.copy === name && entry.atMs <= atMs)?.text;
    const base = { name, note, isPartitioned };
    if (node === undefined) return { ...base, appearance: "dead", caption: "Not started" };
    if (node.appearance === "dead" || node.appearance === "frozen") {
      return { ...base, appearance: node.appearance, caption: node.caption };
    }
    const isWorking = (copy: string) =>
      work.some((span) => span.copy === copy && span.fromMs <= atMs && atMs < span.toMs);
    const involved = finding === undefined || finding.kind === "none" ? [] : finding.copies;
    // A periodic job reports only instants, so a finding may span times when its copies look idle.
    const offenders = involved.filter(isWorking).length > 1 ? involved.filter(isWorking) : involved;
    if (!isWorking(name) && !offenders.includes(name) && node.appearance !== "leads") {
      return { ...base, appearance: "waits", caption: "Standby" };
    }
    const keyless = offenders.filter((copy) => this.#viewKey(copy, atMs)?.position === 0);
    if (keyless.includes(name)) {
      return { ...base, appearance: "keyless", caption: "Working without a lease" };
    }
    return offenders[0] === name && keyless.length === 0
      ? { ...base, appearance: "keyless", caption: "Still working" }
      : { ...base, appearance: "leads", caption: "Working" };
  }

  #viewKey(owner: string, atMs: number): KeyView | undefined {
    const created = this.#report.keys.filter(({ fromMs }) => fromMs <= atMs);
    const current = created.filter(({ toMs }) => toMs === null || toMs > atMs);
    const key = current.find(({ copy }) => copy === owner);
    if (key === undefined) {
      const deletedMs = created.findLast(({ copy }) => copy === owner)?.toMs;
      if (deletedMs === undefined || deletedMs === null) return undefined;
      return {
        owner,
        position: 0,
        caption: `${formatDuration(atMs - deletedMs)} ago`,
        isExpiring: false,
      };
    }
    const renewedMs = key.renewalsMs.findLast((ms) => ms <= atMs) ?? key.fromMs;
    const fraction = Math.max(0, 1 - (atMs - renewedMs) / key.ttlMs);
    const isExpiring = fraction < 0.4;
    const caption = isExpiring
      ? `lease: ${formatDuration(fraction * key.ttlMs)} left`
      : `${formatSeconds(key.ttlMs)} lease`;
    return { owner, position: current.indexOf(key) + 1, caption, fraction, isExpiring };
  }
}

function describeRace(working: readonly ProcessView[], finding: RaceFinding | undefined): Headline {
  if (finding?.kind === "two" && working.length > 1) {
    const title = `Split brain: ${working.length === 2 ? "two" : working.length} copies are working at once.`;
    const stale = working.find(({ appearance }) => appearance === "keyless");
    return { title, detail: stale ? `${stale.name} hasn't stopped.` : "", isProblem: true };
  }
  if (finding !== undefined) {
    const { title, description, isAccepted } = finding;
    const detail = isAccepted ? "The race tolerates this." : "";
    return { title: `${title}: ${description}.`, detail, isProblem: !isAccepted };
  }
  const [first, second] = working;
  if (second !== undefined) {
    const detail = "The race reported no violation here.";
    return { title: "Handover in progress.", detail, isProblem: false };
  }
  const title = first === undefined ? "No copy is working." : `${first.name} is working.`;
  return { title, detail: "", isProblem: false };
}
