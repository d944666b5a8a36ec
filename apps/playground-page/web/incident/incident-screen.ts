import { worstHarm } from "@leaderlab/cluster/state";
import type { AnalysisProgress, Suggestion, Trial } from "../../src/incident/analysis-progress.ts";
import {
  type IncidentInput,
  readIncidentLink,
  writeIncidentLink,
} from "../../src/incident/incident-input.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import type { Headline } from "../../src/view/headline.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { flashConfirmation } from "../dom/copy-link.ts";
import { make, type PageChild, part, render } from "../dom/elements.ts";
import { showHeadline } from "../player/headline-view.ts";
import type { Screen } from "../screens/screen.ts";
import { drawFigures, drawSuggestion, drawTrials } from "./incident-figures.ts";
import { IncidentForm } from "./incident-form.ts";
import { drawTrialLanes } from "./trial-lanes.ts";

/** The results of an analysis so far, and which of them are displayed. */
class AnalysisResults {
  incident = "";
  trialCount = 1;
  notes: readonly string[] = [];
  readonly tries: Trial[] = [];
  readonly suggestions: Suggestion[] = [];
  /** What the worker is doing, or an empty string while it is idle. */
  activity = "";
  /** Whether all suggestions have been found. */
  isComplete = false;
  suggestionIndex = 0;
  /** The selected trial. Undefined selects the worst. */
  trialIndex: number | undefined;
}

/** The total horizontal padding and border of a card. */
const cardInset = 34;

/**
 * The "Your cluster" screen. It simulates the user's settings in an incident, and suggests the
 * change that helps most.
 */
export class IncidentScreen implements Screen {
  readonly name = "Your cluster";
  readonly layout = "night";
  readonly #simulation: SimulationClient;
  readonly #form: IncidentForm;
  readonly #section = make("div", { class: "night" });
  readonly #hasSettings: boolean;
  #results = new AnalysisResults();

  constructor(simulation: SimulationClient, hash: string) {
    this.#simulation = simulation;
    this.#form = new IncidentForm(readIncidentLink(hash), () => this.#startAnalysis());
    this.#hasSettings = hash.includes("=");
  }

  get link(): string {
    return writeIncidentLink(this.#form.formValues);
  }

  async open(abortSignal: AbortSignal): Promise<void> {
    // Clear the hidden diagram, because its SVG hatch pattern has the same ID as this screen's.
    render(part("cluster"));
    part("panel").replaceChildren(this.#form.element);
    part("cluster").before(this.#section);
    abortSignal.addEventListener("abort", () => this.#section.remove());
    const startOnEnter = (event: KeyboardEvent) => {
      if (event.key === "Enter" && event.target === document.body) this.#startAnalysis();
    };
    addEventListener("keydown", startOnEnter, { signal: abortSignal });
    if (this.#hasSettings) this.#startAnalysis();
  }

  draw(): void {
    const results = this.#results;
    const { incident, notes, tries, suggestions, suggestionIndex, trialIndex } = results;
    const comparison = {
      trialCount: results.trialCount,
      before: tries,
      after: suggestions[suggestionIndex]?.tries,
    };
    const [before, after] = [tries, comparison.after ?? []].map((trials) =>
      trialIndex === undefined ? worstTrial(trials) : trials[trialIndex],
    );
    const choose = (index: number) => {
      results.trialIndex = index === trialIndex ? undefined : index;
      this.draw();
    };
    const width = this.#section.clientWidth - cardInset;
    showHeadline(buildHeadline(results));
    render(
      this.#section,
      ...notes.map((note) => make("p", { class: "problem" }, note)),
      drawFigures(comparison),
      before &&
        make(
          "div",
          { class: "night-card night-advice" },
          make("div", {}, ...this.#drawAdvice()),
          drawTrials(comparison, before, choose),
        ),
      before &&
        make("div", { class: "night-card" }, drawTrialLanes(incident, before, after, width)),
      make(
        "p",
        { class: "quiet" },
        "Played as on Kubernetes: a node that exits is restarted, and an invoice every 2 s goes to the nodes whose probe passes. The probe runs every 10 s, and three failures take a node out.",
      ),
    );
  }

  #drawAdvice(): readonly PageChild[] {
    const { suggestions, suggestionIndex, activity, isComplete } = this.#results;
    const suggestion = suggestions[suggestionIndex];
    const status = (caption: string) =>
      make("p", { class: "quiet", "data-part": "night-status" }, caption);
    if (suggestion === undefined) {
      return isComplete
        ? [
            make("h2", {}, "No single line helps"),
            status("Other leases and health checks were played. None did better."),
          ]
        : [make("h2", {}, "Looking for the line that helps most"), status(activity)];
    }
    const button = (caption: string, onclick: (event: Event) => void) =>
      make("button", { type: "button", onclick }, caption);
    return [
      make("h2", {}, suggestionIndex === 0 ? "One line helps most" : "This line helps too"),
      ...drawSuggestion(suggestion),
      make(
        "p",
        {},
        button("Copy the line", ({ target }) => void this.#copy(suggestion, target as Element)),
        button("Try another", () => this.#tryAnother()),
      ),
      status(
        isComplete
          ? `Line ${suggestionIndex + 1} of ${suggestions.length}. No other that was played helps.`
          : activity,
      ),
    ];
  }

  async #copy({ newLine }: Suggestion, button: Element): Promise<void> {
    try {
      await navigator.clipboard.writeText(newLine);
      flashConfirmation(button, "Copied");
    } catch {
      getSelection()?.selectAllChildren(this.#section.querySelector("ins") ?? button);
    }
  }

  #tryAnother(): void {
    const results = this.#results;
    if (results.isComplete) {
      results.suggestionIndex = (results.suggestionIndex + 1) % results.suggestions.length;
      this.draw();
    } else if (results.activity === "") void this.#analyze({});
  }

  #startAnalysis(): void {
    this.#simulation.dropResponses();
    this.#form.clearProblem();
    this.#results = new AnalysisResults();
    void this.#analyze({ formValues: this.#form.formValues });
  }

  /** Requests one run after another, until there is a suggestion or the analysis ends. */
  async #analyze(firstRequest: { readonly formValues?: IncidentInput }): Promise<void> {
    const results = this.#results;
    results.activity = "Starting …";
    try {
      for (let request = firstRequest; results.activity !== ""; request = {}) {
        this.draw();
        results.activity = this.#applyProgress(await this.#simulation.request("analyze", request));
      }
    } catch (error) {
      this.#results = new AnalysisResults();
      this.#results.notes = [(error as Error).message];
    }
    this.draw();
  }

  /**
   * Applies a progress update. Returns the next status text, or an empty string if the worker is
   * now idle.
   */
  #applyProgress(progress: AnalysisProgress): string {
    const results = this.#results;
    switch (progress.kind) {
      case "begun":
        results.incident = progress.incident;
        results.trialCount = progress.count;
        results.notes = progress.notes;
        history.replaceState(null, "", `#${this.link}`);
        part("headline").scrollIntoView({ block: "center" });
        return results.activity;
      case "try":
        return `Played ${results.tries.push(progress.trial)} of ${results.trialCount}`;
      case "working":
        return progress.caption;
      case "suggestion":
        results.suggestionIndex = results.suggestions.push(progress.suggestion) - 1;
        return "";
      case "refused":
        this.#form.showError(progress);
        return "";
      case "done":
        results.isComplete = true;
        return "";
    }
  }
}

function worstTrial(tries: readonly Trial[]): Trial | undefined {
  const { noInvoiceMs } = worstHarm(tries);
  return tries.find(({ harm }) => harm.noInvoiceMs === noInvoiceMs);
}

function buildHeadline({ tries, trialCount, activity, incident }: AnalysisResults): Headline {
  if (tries.length < trialCount) {
    return activity === ""
      ? {
          title: "What does a bad night cost you?",
          detail: "Play it with your own settings.",
          isProblem: false,
        }
      : { title: "Playing your night.", detail: activity, isProblem: false };
  }
  const { noInvoiceMs } = worstHarm(tries);
  const detail = `At worst, when ${incident}.`;
  if (noInvoiceMs === 0) return { title: "Every invoice got through.", detail, isProblem: false };
  const title = Number.isFinite(noInvoiceMs)
    ? `Nobody could pay for ${formatDuration(noInvoiceMs)}.`
    : "Nobody can pay until you step in.";
  return { title, detail, isProblem: true };
}
