import { worstHarm } from "@leaderlab/cluster/state";
import { type Night, readNightLink, writeNightLink } from "../../src/night/night.ts";
import type { NightProgress, NightTry, Remedy } from "../../src/night/night-report.ts";
import { formatSpan } from "../../src/view/format-time.ts";
import type { Headline } from "../../src/view/headline.ts";
import { confirmOn } from "../copy-link.ts";
import { fill, make, type PageChild, part } from "../elements.ts";
import { showHeadline } from "../headline-view.ts";
import type { Screen } from "../screen.ts";
import type { SimulationClient } from "../simulation-client.ts";
import { drawFigures, drawRemedy, drawTries } from "./night-figures.ts";
import { NightForm } from "./night-form.ts";
import { drawNightLanes } from "./night-lanes.ts";

/** What is known of a night so far, and what of it is shown. */
class NightResults {
  incident = "";
  tryCount = 1;
  notes: readonly string[] = [];
  readonly tries: NightTry[] = [];
  readonly remedies: Remedy[] = [];
  /** What the simulation is doing; empty while it rests. */
  work = "";
  /** Whether every line that helps has been found. */
  isComplete = false;
  remedyIndex = 0;
  /** Undefined: the worst. */
  tryIndex: number | undefined;
}

/** The padding and the border of a card, on both sides. */
const cardInset = 34;

/** "Your cluster": a reader's settings and incident, what it cost, and the line that helps most. */
export class NightScreen implements Screen {
  readonly name = "Your cluster";
  readonly layout = "night";
  readonly #simulation: SimulationClient;
  readonly #form: NightForm;
  readonly #section = make("div", { class: "night" });
  readonly #hasSettings: boolean;
  #results = new NightResults();

  constructor(simulation: SimulationClient, hash: string) {
    this.#simulation = simulation;
    this.#form = new NightForm(readNightLink(hash), () => this.#play());
    this.#hasSettings = hash.includes("=");
  }

  get link(): string {
    return writeNightLink(this.#form.night);
  }

  async open(left: AbortSignal): Promise<void> {
    // The hidden drawing has a pattern with the same id as the lanes here.
    fill(part("cluster"));
    part("panel").replaceChildren(this.#form.element);
    part("cluster").before(this.#section);
    left.addEventListener("abort", () => this.#section.remove());
    const playOnEnter = (event: KeyboardEvent) => {
      if (event.key === "Enter" && event.target === document.body) this.#play();
    };
    addEventListener("keydown", playOnEnter, { signal: left });
    if (this.#hasSettings) this.#play();
  }

  draw(): void {
    const results = this.#results;
    const { incident, notes, tries, remedies, remedyIndex, tryIndex } = results;
    const comparison = {
      tryCount: results.tryCount,
      before: tries,
      after: remedies[remedyIndex]?.tries,
    };
    const [before, after] = [tries, comparison.after ?? []].map((all) =>
      tryIndex === undefined ? worstTry(all) : all[tryIndex],
    );
    const choose = (index: number) => {
      results.tryIndex = index === tryIndex ? undefined : index;
      this.draw();
    };
    const width = this.#section.clientWidth - cardInset;
    showHeadline(headlineOf(results));
    fill(
      this.#section,
      ...notes.map((note) => make("p", { class: "problem" }, note)),
      drawFigures(comparison),
      before &&
        make(
          "div",
          { class: "night-card night-advice" },
          make("div", {}, ...this.#drawAdvice()),
          drawTries(comparison, before, choose),
        ),
      before &&
        make("div", { class: "night-card" }, drawNightLanes(incident, before, after, width)),
      make(
        "p",
        { class: "quiet" },
        "Played as on Kubernetes: a node that exits is restarted, and an invoice every 2 s goes to the nodes whose probe passes. The probe runs every 10 s, and three failures take a node out.",
      ),
    );
  }

  #drawAdvice(): readonly PageChild[] {
    const { remedies, remedyIndex, work, isComplete } = this.#results;
    const remedy = remedies[remedyIndex];
    const status = (words: string) =>
      make("p", { class: "quiet", "data-part": "night-status" }, words);
    if (remedy === undefined) {
      return isComplete
        ? [
            make("h2", {}, "No single line helps"),
            status("Other leases and health checks were played. None did better."),
          ]
        : [make("h2", {}, "Looking for the line that helps most"), status(work)];
    }
    const button = (words: string, onclick: (event: Event) => void) =>
      make("button", { type: "button", onclick }, words);
    return [
      make("h2", {}, remedyIndex === 0 ? "One line helps most" : "This line helps too"),
      ...drawRemedy(remedy),
      make(
        "p",
        {},
        button("Copy the line", ({ target }) => void this.#copy(remedy, target as Element)),
        button("Try another", () => this.#tryAnother()),
      ),
      status(
        isComplete
          ? `Line ${remedyIndex + 1} of ${remedies.length}. No other that was played helps.`
          : work,
      ),
    ];
  }

  async #copy({ newLine }: Remedy, button: Element): Promise<void> {
    try {
      await navigator.clipboard.writeText(newLine);
      confirmOn(button, "Copied");
    } catch {
      getSelection()?.selectAllChildren(this.#section.querySelector("ins") ?? button);
    }
  }

  #tryAnother(): void {
    const results = this.#results;
    if (results.isComplete) {
      results.remedyIndex = (results.remedyIndex + 1) % results.remedies.length;
      this.draw();
    } else if (results.work === "") void this.#study({});
  }

  #play(): void {
    this.#simulation.dropAnswers();
    this.#form.clearProblem();
    this.#results = new NightResults();
    void this.#study({ night: this.#form.night });
  }

  /** Asks for one run after the other, until a line is found or none is left. */
  async #study(first: { readonly night?: Night }): Promise<void> {
    const results = this.#results;
    results.work = "Starting …";
    try {
      for (let request = first; results.work !== ""; request = {}) {
        this.draw();
        results.work = this.#take(await this.#simulation.ask("night", request));
      }
    } catch (error) {
      this.#results = new NightResults();
      this.#results.notes = [(error as Error).message];
    }
    this.draw();
  }

  /** Returns what the simulation does next; empty when it rests. */
  #take(progress: NightProgress): string {
    const results = this.#results;
    switch (progress.kind) {
      case "begun":
        results.incident = progress.incident;
        results.tryCount = progress.count;
        results.notes = progress.notes;
        history.replaceState(null, "", `#${this.link}`);
        part("headline").scrollIntoView({ block: "center" });
        return results.work;
      case "try":
        return `Played ${results.tries.push(progress.played)} of ${results.tryCount}`;
      case "working":
        return progress.words;
      case "remedy":
        results.remedyIndex = results.remedies.push(progress.remedy) - 1;
        return "";
      case "refused":
        this.#form.refuse(progress);
        return "";
      case "done":
        results.isComplete = true;
        return "";
    }
  }
}

function worstTry(tries: readonly NightTry[]): NightTry | undefined {
  const { noInvoiceMs } = worstHarm(tries);
  return tries.find(({ harm }) => harm.noInvoiceMs === noInvoiceMs);
}

function headlineOf({ tries, tryCount, work, incident }: NightResults): Headline {
  if (tries.length < tryCount) {
    return work === ""
      ? {
          title: "What does a bad night cost you?",
          more: "Play it with your own settings.",
          isBad: false,
        }
      : { title: "Playing your night.", more: work, isBad: false };
  }
  const { noInvoiceMs } = worstHarm(tries);
  const more = `At worst, when ${incident}.`;
  if (noInvoiceMs === 0) return { title: "Every invoice got through.", more, isBad: false };
  const title = Number.isFinite(noInvoiceMs)
    ? `Nobody could pay for ${formatSpan(noInvoiceMs)}.`
    : "Nobody can pay until you step in.";
  return { title, more, isBad: true };
}
