import { findWorstRun } from "@leaderlab/cluster/state";
import {
  type AnalysisProgress,
  type Rejection,
  type Suggestion,
  summarizeHarm,
  type Trial,
} from "../../src/incident/analysis-progress.ts";
import type { Bounds } from "../../src/incident/calculate-bounds.ts";
import {
  exampleIncident,
  type IncidentInput,
  readIncidentLink,
  writeIncidentLink,
  writeTrialLink,
} from "../../src/incident/incident-input.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import type { Headline } from "../../src/view/headline.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { flashConfirmation } from "../dom/copy-link.ts";
import { make, type PageChild, part, render, setText } from "../dom/elements.ts";
import { showHeadline } from "../player/headline-view.ts";
import { download } from "../screens/save.ts";
import type { Screen } from "../screens/screen.ts";
import {
  drawBounds,
  drawFigures,
  drawRejections,
  drawSuggestion,
  formatFrequency,
} from "./incident-figures.ts";
import { IncidentForm } from "./incident-form.ts";
import { drawTrialBars } from "./trial-bars.ts";
import { drawTrialLanes } from "./trial-lanes.ts";

/** The results of an analysis so far, and which of them are displayed. */
class AnalysisResults {
  formValues = exampleIncident;
  incident = "";
  bounds: Bounds | undefined;
  trialCount = 1;
  notes: readonly string[] = [];
  readonly trials: Trial[] = [];
  readonly rejections: Rejection[] = [];
  readonly suggestions: Suggestion[] = [];
  /** What the worker is doing, or an empty string while it is idle. */
  activity = "";
  /** Whether all suggestions have been found. */
  isComplete = false;
  suggestionIndex = 0;
  /** The phase of the selected trial. Undefined selects the worst. */
  selectedPhase: number | undefined;
}

/** The total horizontal padding and border of a card. */
const cardInset = 34;

/**
 * The "Your cluster" screen. It simulates the user's settings in an incident, and suggests the
 * change that helps most.
 */
export class IncidentScreen implements Screen {
  readonly name = "Your cluster";
  readonly layout = "incident";
  readonly isStill = true;
  readonly #simulation: SimulationClient;
  readonly #form: IncidentForm;
  readonly #section = make("div", { class: "incident" });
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
    const { notes, trials, trialCount, suggestions, suggestionIndex, selectedPhase } = results;
    const comparison = { trialCount, before: trials, after: suggestions[suggestionIndex]?.trials };
    const selected = trials.find(({ phase }) => phase === selectedPhase) ?? findWorstRun(trials);
    const choose = (phase: number) => {
      results.selectedPhase = phase === selectedPhase ? undefined : phase;
      this.draw();
    };
    showHeadline(buildHeadline(results));
    render(
      this.#section,
      ...notes.map((note) => make("p", { class: "problem" }, note)),
      drawFigures(comparison),
      results.bounds && drawBounds(results.bounds),
      selected &&
        make(
          "div",
          { class: "incident-card incident-advice" },
          make("div", {}, ...this.#drawAdvice()),
          drawTrialBars(comparison, selected, choose),
        ),
      selected && this.#drawTrial(selected),
      drawRejections(results.rejections),
      make(
        "p",
        { class: "quiet" },
        "Simulated as on Kubernetes: a node that exits is restarted, and every 2 s an invoice request goes to a node whose probe passes. Unless your probe says otherwise, it runs every 10 s and three failures take a node out of service.",
      ),
    );
  }

  /** Draws the timeline of one trial, with links that open it in the player. */
  #drawTrial(trial: Trial): PageChild {
    const { incident, formValues, suggestions, suggestionIndex, selectedPhase } = this.#results;
    const { phase } = trial;
    const suggestion = suggestions[suggestionIndex];
    // A new tab keeps this analysis, which would otherwise start over after going back.
    const link = (caption: string, line?: string) =>
      make(
        "a",
        { href: `#${writeTrialLink({ formValues, phase, line })}`, target: "_blank" },
        caption,
      );
    const width = this.#section.clientWidth - cardInset;
    return make(
      "div",
      { class: "incident-card" },
      make(
        "div",
        { class: "incident-row" },
        make("h2", {}, `Run ${phase + 1}${selectedPhase === undefined ? ", the worst" : ""}`),
        make(
          "span",
          { class: "incident-links" },
          link("Open in the player"),
          suggestion && link("Open it with the change", suggestion.newLine),
          make(
            "button",
            { type: "button", onclick: () => void this.#save(phase) },
            "Save as a scenario",
          ),
        ),
      ),
      make("p", { class: "quiet" }, describeConditions(trial)),
      drawTrialLanes(incident, trial, suggestion?.trials[phase], width),
    );
  }

  /** Downloads a trial as a file that `leaderlab scenario run FILE --real` can confirm. */
  async #save(phase: number): Promise<void> {
    const results = this.#results;
    const link = { formValues: results.formValues, phase, line: undefined };
    try {
      const text = await this.#simulation.request("trialFile", { link });
      download(`run-${phase + 1}.yaml`, "application/yaml", text);
    } catch (error) {
      results.notes = [...results.notes, (error as Error).message];
      this.draw();
    }
  }

  #drawAdvice(): readonly PageChild[] {
    const { suggestions, suggestionIndex, activity, isComplete } = this.#results;
    const suggestion = suggestions[suggestionIndex];
    const status = (caption: string) =>
      make("p", { class: "quiet", "data-part": "incident-status" }, caption);
    if (suggestion === undefined) {
      return isComplete
        ? [
            make("h2", {}, "No safe one-line change helps"),
            status(
              "Other TTLs and health checks either did no better or made split brain worse. To tune several settings together, run “leaderlab timing”.",
            ),
          ]
        : [make("h2", {}, "Looking for the change that helps most"), status(activity)];
    }
    const button = (caption: string, onclick: (event: Event) => void) =>
      make("button", { type: "button", onclick }, caption);
    return [
      make("h2", {}, suggestionIndex === 0 ? "This change helps most" : "This change also helps"),
      ...drawSuggestion(suggestion),
      make(
        "p",
        {},
        button("Copy the line", ({ target }) => void this.#copy(suggestion, target as Element)),
        button("Try another", () => this.#tryAnother()),
      ),
      status(isComplete ? `Suggestion ${suggestionIndex + 1} of ${suggestions.length}.` : activity),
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
    const { formValues } = this.#form;
    this.#results.formValues = formValues;
    // If the worker fails, the analysis reports that.
    this.#showBounds(formValues).catch(() => {});
    void this.#analyze({ formValues });
  }

  async #showBounds(formValues: IncidentInput): Promise<void> {
    const results = this.#results;
    results.bounds = await this.#simulation.request("bounds", { formValues });
    this.draw();
  }

  /** Requests one run after another, until there is a suggestion or the analysis ends. */
  async #analyze(firstRequest: { readonly formValues?: IncidentInput }): Promise<void> {
    const results = this.#results;
    results.activity = "Starting…";
    try {
      let progress: AnalysisProgress | undefined;
      for (let request = firstRequest; results.activity !== ""; request = {}) {
        const response = this.#simulation.request("analyze", request);
        // Most updates change one line, and drawing the rest would take time from the simulation.
        if (progress?.kind === "working") setText("incident-status", results.activity);
        else this.draw();
        progress = await response;
        results.activity = this.#applyProgress(progress);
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
      case "trial":
        return `Finished ${results.trials.push(progress.trial)} of ${results.trialCount} runs`;
      case "rejection":
        results.rejections.push(progress.rejection);
        return results.activity;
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

const leaderTexts = {
  first: "lnd-1 has led since the cluster started",
  successor: "lnd-1 took over from another node earlier",
  starting: "lnd-1 is still taking over from another node",
} as const;

function describeConditions({ leader, hasClients }: Trial): string {
  const clients = hasClients
    ? "clients are calling"
    : "no client is calling, so downtime is the time without a serving node";
  return `${leaderTexts[leader]}, and ${clients}.`;
}

function buildHeadline({ trials, trialCount, activity, incident }: AnalysisResults): Headline {
  if (trials.length === 0) {
    return activity === ""
      ? {
          title: "What would an outage cost you?",
          detail: "Simulate it with your own settings.",
          isProblem: false,
        }
      : { title: "Simulating your outage…", detail: activity, isProblem: false };
  }
  const downtime = summarizeHarm(trials, "noInvoiceMs");
  const splitBrain = summarizeHarm(trials, "twoLeadersMs");
  const progress =
    trials.length < trialCount ? ` (${trials.length} of ${trialCount} runs so far)` : "";
  const detail = `When ${incident}${progress}.`;
  const sentences = [
    downtime.worstMs === Number.POSITIVE_INFINITY
      ? "Payments stay down until someone intervenes."
      : downtime.worstMs > 0 && `Up to ${formatDuration(downtime.worstMs)} of downtime.`,
    splitBrain.worstMs > 0 && `Split brain ${formatFrequency(splitBrain)}.`,
  ].filter((sentence) => sentence !== false);
  if (sentences.length > 0) return { title: sentences.join(" "), detail, isProblem: true };
  return { title: `Downtime ${formatFrequency(downtime)}.`, detail, isProblem: false };
}
