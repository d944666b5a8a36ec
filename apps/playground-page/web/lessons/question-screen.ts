import { parseDuration } from "@leaderlab/clock";
import {
  type CustomQuestion,
  questionTopics,
  simulateUntilAnswered,
  writeQuestionLink,
} from "../../src/lessons/custom-question.ts";
import { readText } from "../../src/lessons/lesson-text.ts";
import type { QuestionWithRun } from "../../src/lessons/prompt.ts";
import { readLink, writeLink } from "../../src/run-link.ts";
import { formatTime } from "../../src/view/format-time.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { make } from "../dom/elements.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { Screen } from "../screens/screen.ts";
import { QuestionSession } from "./question-session.ts";
import { questionStep } from "./question-steps.ts";
import { drawSmallLanes } from "./small-lanes.ts";
import type { LessonStep } from "./step.ts";
import { StepScreen } from "./step-screen.ts";
import { drawText } from "./text-view.ts";

const maxStoryLines = 8;

/**
 * Creates the screen for a question in a link. The link does not contain the answer, so the run is
 * simulated again.
 */
export function linkedQuestionScreen(
  view: PlayerView,
  simulation: SimulationClient,
  question: CustomQuestion & { readonly runLink: string },
): Screen {
  const { spec, atMs: stopMs = 0, problems } = readLink(question.runLink);
  const load = async () => {
    const [problem] = questionTopics.has(question.topic)
      ? problems
      : [`ask must be one of ${[...questionTopics.keys()].join(", ")}`];
    if (problem !== undefined) throw new Error(`This link is invalid: ${problem}.`);
    const times = { stopMs, ttlMs: parseDuration(spec.scenario.ttl) ?? 0 };
    let isStarted = false;
    const result = await simulateUntilAnswered(question, times, async (untilMs) => {
      const update = isStarted
        ? await simulation.request("extend", { untilMs })
        : await simulation.request("run", { spec, untilMs });
      isStarted = true;
      return update.events;
    });
    if (result === undefined)
      throw new Error("The run in this link does not answer its question. Was the link cut short?");
    return result;
  };
  const runLink = writeLink(spec, stopMs);
  return new QuestionScreen(view, load, { runLink, link: writeQuestionLink(runLink, question) });
}

/** The screen for a question without a task, from a link or a saved page. */
export class QuestionScreen extends StepScreen<QuestionSession> {
  readonly name = "Question";
  readonly link: string | undefined;
  question: QuestionWithRun | undefined;
  readonly #runLink: string | undefined;
  readonly #load: () => Promise<QuestionWithRun>;

  constructor(
    view: PlayerView,
    load: () => Promise<QuestionWithRun>,
    links?: { readonly link: string; readonly runLink: string },
  ) {
    super(view);
    this.#load = load;
    this.link = links?.link;
    this.#runLink = links?.runLink;
  }

  async open(): Promise<void> {
    this.question = await this.#load();
    this.session = new QuestionSession(this.question.prompt, this.view.player);
    this.session.begin(this.question.run);
  }

  protected step(session: QuestionSession): LessonStep {
    const { before, sections } = readText(this.question?.text ?? "");
    const [why] = sections;
    return questionStep(session, {
      before: drawText(before),
      lanes: drawSmallLanes(session),
      why:
        why === undefined ? [!session.playback && this.#drawStory(session)] : drawText(why.blocks),
      nextButton:
        this.#runLink === undefined
          ? { caption: "Ask again", onClick: () => void this.open() }
          : {
              caption: "Open in the simulator",
              onClick: () => location.assign(`#${this.#runLink}`),
            },
    });
  }

  protected header(): Element {
    return make(
      "div",
      { class: "step-header" },
      this.link !== undefined && make("a", { href: "#lessons" }, "← Lessons"),
      make("span", { class: "quiet" }, "A question shared with you"),
    );
  }

  #drawStory({ player, stopMs }: QuestionSession): Element {
    const lines = player.story.filter(({ event }) => event.atMs >= stopMs).slice(0, maxStoryLines);
    const buttons = lines.map(({ event, caption }) =>
      make(
        "button",
        { type: "button", onclick: () => this.view.jump(event.atMs) },
        make("span", { class: "moment" }, formatTime(event.atMs, stopMs)),
        caption,
      ),
    );
    return make("div", { class: "story" }, ...buttons);
  }
}
