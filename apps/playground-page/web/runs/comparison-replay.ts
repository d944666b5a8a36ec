import { formatSeconds } from "@leaderlab/clock";
import {
  type ComparedFact,
  type ComparisonReport,
  describeFirstDifference,
  earliestTime,
  formatComparison,
  formatMoment,
  formatMomentRange,
  isDifferent,
  summarizeComparison,
  toleranceNote,
} from "@leaderlab/cluster/comparison";
import { shellQuote } from "../../src/develop/connection.ts";
import {
  type AlignedRuns,
  alignRuns,
  findKeyLanes,
  type KeyLanes,
} from "../../src/view/compared-lanes.ts";
import { formatTime } from "../../src/view/format-time.ts";
import { copyText, flashConfirmation } from "../dom/copy-link.ts";
import { make, type PageChild, part, render } from "../dom/elements.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { VisibleTime } from "../timeline/timeline-scale.ts";
import { capitalize, drawFactTable } from "./fact-table.ts";

const maxListedMoments = 100;
/** How many log lines are shown on each side of the cursor. */
const logContext = 8;
const timestamp = /^\d{4}-\S+ \S+ /;

/** A real run next to its prediction. It opens at the first difference. */
export class ComparisonReplay {
  readonly name = "Comparison";
  readonly layout = "comparison";
  readonly #view: PlayerView;
  readonly #report: ComparisonReport;
  readonly #lesson: string | undefined;
  readonly #runs: AlignedRuns;
  readonly #time: VisibleTime;
  readonly #keyLanes: KeyLanes;
  readonly #difference: ComparedFact | undefined;
  /** The times of all moments of both runs, in order. */
  readonly #stops: readonly number[];
  /** The parts that the user has expanded. */
  readonly #expanded = new Set<"facts" | "lanes" | "log">();

  /** `lesson` is the lesson that links to the report, if one does. */
  constructor(view: PlayerView, report: ComparisonReport, lesson?: string) {
    const runs = alignRuns(report);
    const { originMs, predicted, real } = runs;
    const endMs = Math.max(predicted.endMs, real.endMs);
    const marginMs = Math.max(1000, 0.08 * (endMs - originMs));
    const offsets = report.moments.flatMap(({ typical, real }) => [typical, real]);
    this.#view = view;
    this.#report = report;
    this.#lesson = lesson;
    this.#runs = runs;
    this.#time = { fromMs: Math.max(0, originMs - marginMs), toMs: endMs + marginMs / 2 };
    this.#keyLanes = findKeyLanes(report, runs);
    this.#difference = report.moments.find(isDifferent);
    this.#stops = [0, ...offsets.filter((offset) => typeof offset === "number")]
      .map((offsetMs) => originMs + offsetMs)
      .sort((a, b) => a - b);
    view.player.load(real.events, endMs, endMs);
    view.player.anchorAt(originMs);
    view.applySelectedSpeed();
    this.#show(this.#difference);
  }

  draw(): void {
    const report = this.#report;
    const { player } = this.#view;
    const { originMs, predicted, real } = this.#runs;
    const isCompact =
      innerWidth <= 640 || innerHeight < 800 || document.body.classList.contains("presenting");
    const isAtDifference =
      this.#difference !== undefined && player.cursorMs === this.#timeOf(this.#difference);
    const keyLanes = innerWidth <= 640 ? this.#keyLanes.differing : this.#keyLanes.changed;
    const hiddenLanes = real.lanes.filter(({ name }) => !keyLanes.has(name)).length;
    const showsAllLanes = !isCompact || this.#expanded.has("lanes");
    const [doubt] = report.missing;
    const detail = doubt === undefined ? (describeFirstDifference(report) ?? "") : `${doubt}.`;
    this.#view.draw({
      ttlMs: report.scenario.ttlMs,
      time: this.#time,
      headline: {
        title: summarizeComparison(report),
        detail: capitalize(detail),
        isProblem: report.verdict === "fail",
      },
      since: `${player.cursorMs < originMs ? "before" : "after"} the ${report.alignedAt}${isAtDifference ? ": the first difference" : ""}`,
      stops: this.#stops,
      bands: {
        actions: player.actions,
        runs: [predicted, real].map((run) => ({
          ...run,
          lanes: run.lanes.filter(({ name }) => showsAllLanes || keyLanes.has(name)),
        })),
      },
      diagramNote: drawFactTable(report, {
        isCompact,
        isExpanded: this.#expanded.has("facts"),
        onToggle: () => this.#toggle("facts"),
      }),
      overview: make(
        "p",
        { class: "alignment quiet" },
        `Both runs are aligned at the ${report.alignedAt}. `,
        isCompact &&
          hiddenLanes > 0 &&
          this.#drawToggle("lanes", showsAllLanes ? "Show fewer lanes" : "Show all lanes"),
      ),
    });
    render(
      part("panel"),
      this.#lesson && make("a", { href: `#result=${this.#lesson}` }, "← Back to the lesson"),
      make("h2", {}, "What happened"),
      report.note && make("p", { class: "quiet" }, report.note),
      ...this.#drawMoments(),
      this.#drawDivergence(),
      ...report.missing.slice(1).map((text) => make("p", { class: "problem" }, capitalize(text))),
      ...this.#drawLog(),
      ...this.#drawSetup(),
    );
  }

  #timeOf(moment: ComparedFact): number {
    const offsetMs = earliestTime(moment);
    return this.#runs.originMs + (Number.isFinite(offsetMs) ? offsetMs : 0);
  }

  /** Jumps to a moment, or to the point of alignment, and selects the node that it is about. */
  #show(moment: ComparedFact | undefined): void {
    const [node] = /^lnd-\d+/.exec(moment?.name ?? "") ?? [];
    if (node !== undefined) this.#view.select(node);
    this.#view.jump(moment === undefined ? this.#runs.originMs : this.#timeOf(moment));
  }

  #toggle(name: "facts" | "lanes" | "log"): void {
    if (!this.#expanded.delete(name)) this.#expanded.add(name);
    this.#view.player.invalidate();
  }

  #drawToggle(name: "lanes" | "log", caption: string): Element {
    const attributes = { "data-key": name, "aria-expanded": String(this.#expanded.has(name)) };
    return make(
      "button",
      { type: "button", ...attributes, onclick: () => this.#toggle(name) },
      caption,
    );
  }

  #drawMoments(): readonly PageChild[] {
    const { player } = this.#view;
    const { originMs } = this.#runs;
    const { moments, alignedAt } = this.#report;
    const fault = player.actions.find(({ event }) => Math.abs(event.atMs - originMs) < 1);
    const rows = [
      { caption: fault?.caption ?? `The ${alignedAt}`, atMs: originMs, moment: undefined },
      ...moments
        .filter((moment, index) => index < maxListedMoments || moment === this.#difference)
        .map((moment) => ({
          caption: capitalize(moment.name),
          atMs: this.#timeOf(moment),
          moment,
        })),
    ];
    const current = rows.findLast(({ atMs }) => atMs <= player.cursorMs);
    const cell = (label: string, text: string) =>
      make("span", {}, make("span", { class: "unseen" }, ` ${label} `), text);
    const items = rows.map((row) => {
      const { caption, moment } = row;
      const differs = moment !== undefined && isDifferent(moment);
      const attributes = {
        type: "button",
        class: differs && "differs",
        title: moment && `Predicted: ${formatMomentRange(moment)}`,
        "aria-current": row === current && "step",
        onclick: () => this.#show(moment),
      };
      return make(
        "li",
        {},
        make(
          "button",
          attributes,
          make("span", {}, differs && "≠ ", caption),
          cell("predicted", moment === undefined ? "0 s" : formatMoment(moment.typical)),
          cell("real", moment === undefined ? "0 s" : formatMoment(moment.real)),
        ),
      );
    });
    const headings = ["", "Predicted", "Real"].map((text) => make("span", {}, text));
    return [
      make("p", { class: "moment-headings quiet", "aria-hidden": "true" }, ...headings),
      make("ol", { class: "story compared-moments" }, ...items),
    ];
  }

  #drawDivergence(): PageChild {
    const moment = this.#difference;
    if (moment === undefined) return undefined;
    const when = formatTime(this.#timeOf(moment), this.#runs.originMs);
    const real = typeof moment.real === "number" ? `at ${formatMoment(moment.real)}` : "never";
    return make(
      "p",
      { class: "problem" },
      make("strong", {}, `The runs diverge at ${when}. `),
      `${capitalize(moment.name)}: ${formatMomentRange(moment)} in the simulated runs, but ${real} in the real one.`,
    );
  }

  /** Draws the selected node's log around the cursor. */
  #drawLog(): readonly PageChild[] {
    const { selected, player } = this.#view;
    const { log, real } = this.#report;
    const lines = log.filter(({ node }) => node === selected);
    if (lines.length === 0) return [];
    const isOpen = this.#expanded.has("log");
    const when = formatTime(player.cursorMs, this.#runs.originMs);
    const caption = `${isOpen ? "Close" : "Open"} ${selected}'s real log at ${when}`;
    if (!isOpen) return [this.#drawToggle("log", caption)];
    const cursorMs = player.cursorMs - this.#runs.originMs + real.originMs;
    const next = lines.findLastIndex(({ atMs }) => atMs <= cursorMs) + 1;
    const format = (from: number, to: number) =>
      lines
        .slice(Math.max(0, from), to)
        .map(
          ({ atMs, text }) => `${formatTime(atMs, real.originMs)} ${text.replace(timestamp, "")}\n`,
        )
        .join("");
    return [
      this.#drawToggle("log", caption),
      make(
        "pre",
        { class: "real-log" },
        format(next - logContext, next),
        make("mark", {}, `${when}\n`),
        format(next, next + logContext),
      ),
    ];
  }

  #drawSetup(): readonly PageChild[] {
    const report = this.#report;
    const { source, nodes, ttlMs } = report.scenario;
    const setup = {
      Scenario: source,
      Cluster: `${nodes} ${nodes === 1 ? "node" : "nodes"}, ${formatSeconds(ttlMs)} lease`,
      Predicted: `${report.runs} runs, seeds 1 to ${report.runs}`,
      Real: report.programs,
    };
    const copyButton = (caption: string, text: () => string) => {
      const onclick = async ({ target }: Event) =>
        flashConfirmation(target as Element, (await copyText(text())) ? "Copied" : "Couldn't copy");
      return make("button", { type: "button", onclick }, caption);
    };
    return [
      make("h3", {}, "What ran"),
      make(
        "dl",
        { class: "facts" },
        ...Object.entries(setup).flatMap(([term, text]) => [
          make("dt", {}, term),
          make("dd", {}, text),
        ]),
      ),
      make(
        "p",
        { class: "quiet" },
        `${toleranceNote} One real run can contradict a prediction, but it can't prove one.`,
      ),
      make(
        "p",
        { class: "break" },
        copyButton(
          "Copy the command",
          () => `npx --no leaderlab scenario run ${shellQuote(source)} --real --compare`,
        ),
        copyButton("Copy as text", () => formatComparison(report).join("\n")),
      ),
    ];
  }
}
