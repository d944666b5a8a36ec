import { formatSeconds } from "@leaderlab/clock";
import { RaceCast } from "../../src/scene/race-cast.ts";
import type { RaceFinding, RaceReport } from "../../src/scene/race-report.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { copyText, flashConfirmation } from "../dom/copy-link.ts";
import { make, type PageChild, part, render } from "../dom/elements.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { VisibleTime } from "../timeline/timeline-scale.ts";
import { drawRaceOverview } from "./race-overview.ts";

/** Of a long finding only the start is shown, which is where its cause is. */
const maxFindingMs = 4000;
const maxOutputLines = 6;
const maxListedFindings = 20;
const verdicts = {
  pass: { title: "Passed", tone: "right" },
  fail: { title: "Failed", tone: "wrong" },
  inconclusive: { title: "Inconclusive", tone: "quiet" },
} as const;
const statusIcons = {
  passed: { symbol: "✓", tone: "right" },
  failed: { symbol: "✕", tone: "wrong" },
  untested: { symbol: "?", tone: "quiet" },
} as const;

/** The replay of a race. It opens at the first finding, and lists every fault with its effect. */
export class RaceReplay {
  readonly name = "Race replay";
  readonly layout = "race";
  readonly #view: PlayerView;
  readonly #report: RaceReport;
  #time: VisibleTime;
  #hasFocused = false;

  constructor(view: PlayerView, report: RaceReport) {
    const { player } = view;
    this.#view = view;
    this.#report = report;
    this.#time = { fromMs: 0, toMs: Math.max(1000, report.toMs) };
    player.setCast(new RaceCast(report));
    player.anchorAt(0);
    player.speed = 1;
    const finding = report.findings.find(({ isAccepted }) => !isAccepted);
    if (finding === undefined) player.seek(report.toMs - 1);
    else this.#showFinding(finding);
  }

  draw(): void {
    const view = this.#view;
    const { player } = view;
    const report = this.#report;
    const current = report.faults.findLastIndex(({ fromMs }) => fromMs <= player.cursorMs);
    const markers = report.faults.map((fault, index) => ({
      number: index + 1,
      atMs: fault.fromMs,
      title: fault.title,
      isCurrent: index === current,
      isProblem: fault.status === "failed",
    }));
    const visible = view.zoom.visible(0, this.#time);
    view.draw({
      ttlMs: report.ttlMs ?? 0,
      time: this.#time,
      hidesSpeed: true,
      since: "into the run",
      markers,
      diagramNote: this.#drawExplanation(),
      overview: drawRaceOverview(player, report, visible, (atMs) => {
        const halfMs = (visible.toMs - visible.fromMs) / 2;
        this.#show(atMs, { fromMs: atMs - halfMs, toMs: atMs + halfMs });
      }),
    });
    render(
      part("panel"),
      make("div", { class: "race-summary" }, ...this.#drawSummary()),
      markers.length > 0 && make("h3", {}, "Faults and their effects"),
      markers.length > 0 &&
        make(
          "ol",
          { class: "race-faults" },
          ...markers.map((_, index) => this.#drawFault(index, current)),
        ),
      ...this.#drawReproduction(),
      ...this.#drawOutput(),
    );
    if (!this.#hasFocused) part("race-verdict").focus();
    this.#hasFocused = true;
  }

  #show(atMs: number, { fromMs, toMs }: VisibleTime): void {
    this.#time = { fromMs: Math.max(0, fromMs), toMs };
    this.#view.zoom.reset();
    this.#view.jump(atMs);
  }

  #showFinding(finding: RaceFinding): void {
    const { fromMs } = finding;
    const toMs = Math.min(finding.toMs, fromMs + maxFindingMs);
    const startMs = this.#report.faults[finding.fault ?? -1]?.fromMs ?? fromMs;
    const marginMs = Math.max(500, (toMs - startMs) * 0.15);
    this.#show((fromMs + toMs) / 2, { fromMs: startMs - marginMs, toMs: toMs + marginMs });
  }

  #drawSummary(): readonly PageChild[] {
    const { command, verdict, findings, ttlMs, copies, missing, fromMs, toMs } = this.#report;
    const facts = [
      `${copies.length} copies`,
      ttlMs === null ? [] : `${formatSeconds(ttlMs)} TTL`,
      formatSeconds(toMs - fromMs, 0),
    ];
    const count = findings.filter(({ isAccepted }) => !isAccepted).length;
    const label = verdict && verdicts[verdict];
    return [
      command.length > 0 && make("code", {}, command.join(" ")),
      make("p", { class: "quiet" }, facts.flat().join(", ")),
      make(
        "h2",
        { tabindex: -1, "data-part": "race-verdict" },
        label && make("span", { class: label.tone }, `${label.title}: `),
        `${count} ${count === 1 ? "finding" : "findings"}`,
      ),
      count === 0 &&
        make("p", {}, "No split brain in this run. That is not proof: try more seeds."),
      ...missing.map((text) => make("p", { class: "quiet" }, text)),
      ...findings
        .slice(0, maxListedFindings)
        .map((finding) =>
          make(
            "button",
            { type: "button", class: "offer", onclick: () => this.#showFinding(finding) },
            make(
              "strong",
              {},
              `${finding.title}, ${formatDuration(finding.toMs - finding.fromMs)}`,
            ),
            make("span", { class: "quiet" }, finding.isAccepted ? "Tolerated" : "Jump to finding"),
          ),
        ),
    ];
  }

  #drawFault(index: number, current: number): PageChild {
    const { faults, findings, toMs } = this.#report;
    const fault = faults[index];
    if (fault === undefined) return undefined;
    const { title, outcome, status, fromMs } = fault;
    const finding = findings.find((candidate) => candidate.fault === index);
    const endMs = faults[index + 1]?.fromMs ?? toMs;
    const onclick = () =>
      finding === undefined
        ? this.#show(fromMs, { fromMs: fromMs - 500, toMs: endMs + 500 })
        : this.#showFinding(finding);
    const { symbol, tone } = statusIcons[status] ?? statusIcons.untested;
    const icon = make("b", { class: tone, role: "img", "aria-label": `${status}:` }, symbol);
    return make(
      "li",
      {},
      make(
        "button",
        { type: "button", class: status, "aria-current": index === current && "step", onclick },
        make("span", { class: "number" }, String(index + 1)),
        make("span", {}, title),
        make("span", { class: "quiet" }, formatSeconds(fromMs, 1)),
        make("small", {}, icon, ` ${outcome}`),
      ),
    );
  }

  #drawExplanation(): PageChild {
    const { findings } = this.#report;
    const finding =
      findings.findLast(({ fromMs }) => fromMs <= this.#view.player.cursorMs) ?? findings[0];
    const explanation = finding?.advice;
    if (explanation === undefined) return undefined;
    const column = (title: string, text: string) => make("p", {}, make("strong", {}, title), text);
    return make(
      "div",
      { class: "problem explanation" },
      column("Likely cause", explanation.likelyCause),
      column("Usual fix", explanation.usualFix),
    );
  }

  #drawReproduction(): readonly PageChild[] {
    const { reproduce, sufficientFaults } = this.#report;
    if (reproduce === "") return [];
    const proof = sufficientFaults ? describeSufficient(sufficientFaults) : undefined;
    const onclick = async ({ target }: Event) =>
      flashConfirmation(
        target as Element,
        (await copyText(reproduce)) ? "Copied" : "Couldn't copy",
      );
    return [
      make("h3", {}, "Reproduce it ", proof && make("span", { class: "quiet" }, proof)),
      make("pre", {}, reproduce),
      make("button", { type: "button", class: "main wide", onclick }, "Copy command"),
    ];
  }

  #drawOutput(): readonly PageChild[] {
    const { selected, player } = this.#view;
    const lines = this.#report.output
      .filter(({ copy, atMs }) => copy === selected && atMs <= player.cursorMs)
      .slice(-maxOutputLines)
      .map(({ atMs, text }) => `${formatSeconds(atMs, 1)}  ${text}`);
    if (lines.length === 0) return [];
    return [make("h3", {}, `Output of ${selected}`), make("pre", {}, lines.join("\n"))];
  }
}

function describeSufficient(indexes: readonly number[]): string {
  const numbers = indexes.map((index) => index + 1).join(", ");
  if (indexes.length === 0) return "No fault is needed.";
  return indexes.length === 1
    ? `Fault ${numbers} alone is enough.`
    : `Faults ${numbers} are enough.`;
}
