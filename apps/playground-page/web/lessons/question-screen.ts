import { parseSpan } from "@leaderlab/cluster/scenarios";
import { readText } from "../../src/lessons/lesson-text.ts";
import {
  type OwnQuestion,
  playToAnswer,
  questionTopics,
  writeQuestionLink,
} from "../../src/lessons/own-question.ts";
import type { PosedQuestion } from "../../src/lessons/prompt.ts";
import { readLink, writeLink } from "../../src/run-link.ts";
import { formatMoment } from "../../src/view/format-time.ts";
import { make } from "../elements.ts";
import type { Screen } from "../screen.ts";
import type { SimulationClient } from "../simulation-client.ts";
import type { PlayerStage } from "../stage.ts";
import { QuestionPlay } from "./question-play.ts";
import { questionStep } from "./question-steps.ts";
import { drawSmallLanes } from "./small-lanes.ts";
import type { LessonStep } from "./step.ts";
import { StepScreen } from "./step-screen.ts";
import { drawText } from "./text-view.ts";

const maxStoryLines = 8;

/** The question that a link describes. The link has no answer in it: the run is computed again. */
export function linkedQuestionScreen(
  stage: PlayerStage,
  simulation: SimulationClient,
  question: OwnQuestion & { readonly runLink: string },
): Screen {
  const { spec, atMs: stopMs = 0, problems } = readLink(question.runLink);
  const load = async () => {
    const [problem] = questionTopics.has(question.topic)
      ? problems
      : [`ask must be one of ${[...questionTopics.keys()].join(", ")}`];
    if (problem !== undefined) throw new Error(`The link was not understood: ${problem}.`);
    const times = { stopMs, ttlMs: parseSpan(spec.scenario.ttl) ?? 0 };
    let isStarted = false;
    const posed = await playToAnswer(question, times, async (untilMs) => {
      const part = isStarted
        ? await simulation.ask("extend", { untilMs })
        : await simulation.ask("run", { spec, untilMs });
      isStarted = true;
      return part.events;
    });
    if (posed === undefined)
      throw new Error("The run in this link does not answer its question. Was the link cut short?");
    return posed;
  };
  const runLink = writeLink(spec, stopMs);
  return new QuestionScreen(stage, load, { runLink, link: writeQuestionLink(runLink, question) });
}

/** A question without a task, from a link or in a saved page. */
export class QuestionScreen extends StepScreen<QuestionPlay> {
  readonly name = "Question";
  readonly link: string | undefined;
  question: PosedQuestion | undefined;
  readonly #runLink: string | undefined;
  readonly #load: () => Promise<PosedQuestion>;

  constructor(
    stage: PlayerStage,
    load: () => Promise<PosedQuestion>,
    links?: { readonly link: string; readonly runLink: string },
  ) {
    super(stage);
    this.#load = load;
    this.link = links?.link;
    this.#runLink = links?.runLink;
  }

  async open(): Promise<void> {
    this.question = await this.#load();
    this.play = new QuestionPlay(this.question.prompt, this.stage.player);
    this.play.begin(this.question.run);
  }

  protected step(play: QuestionPlay): LessonStep {
    const { before, sections } = readText(this.question?.text ?? "");
    const [why] = sections;
    return questionStep(play, {
      before: drawText(before),
      lanes: drawSmallLanes(play),
      why: why === undefined ? [this.#drawStory(play)] : drawText(why.blocks),
      afterwards:
        this.#runLink === undefined
          ? { words: "Ask again", act: () => void this.open() }
          : { words: "Try it differently", act: () => location.assign(`#${this.#runLink}`) },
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

  #drawStory({ player, stopMs }: QuestionPlay): Element {
    const lines = player.story.filter(({ event }) => event.atMs >= stopMs).slice(0, maxStoryLines);
    const buttons = lines.map(({ event, words }) =>
      make(
        "button",
        { type: "button", onclick: () => this.stage.jump(event.atMs) },
        make("span", { class: "moment" }, formatMoment(event.atMs, stopMs)),
        words,
      ),
    );
    return make("div", { class: "story" }, ...buttons);
  }
}
