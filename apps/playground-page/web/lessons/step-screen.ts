import { fill, keyCap, make, part } from "../elements.ts";
import type { Screen } from "../screen.ts";
import type { PlayerStage } from "../stage.ts";
import type { QuestionPlay } from "./question-play.ts";
import { drawSmallCluster } from "./small-cluster.ts";
import { type LessonStep, stepLayout } from "./step.ts";

/** A screen that goes through steps: a lesson, or a single question. */
export abstract class StepScreen<Play extends QuestionPlay> implements Screen {
  abstract readonly name: string;
  protected readonly stage: PlayerStage;
  /** Undefined while the question loads. */
  protected play: Play | undefined;
  #drawnPhase = "";

  constructor(stage: PlayerStage) {
    this.stage = stage;
  }

  abstract open(left: AbortSignal): Promise<void>;
  protected abstract step(play: Play): LessonStep;
  /** Says where the reader is. */
  protected abstract header(play: Play): Element;

  get layout(): string {
    if (this.play === undefined) return "loading";
    return stepLayout() === "phone" ? "small-lesson" : "lesson";
  }

  tick(): void {
    this.play?.tick();
  }

  toggle(): void {
    this.play?.toggle();
  }

  press(key: string): void {
    if (this.play === undefined) return;
    // Keys can come faster than frames.
    this.tick();
    this.draw();
    const { next, other } = this.step(this.play);
    if (key === "N") (next.act ?? other?.act)?.();
    else document.querySelector<HTMLElement>(`.step [data-press="${key}"]`)?.click();
  }

  draw(): void {
    const { play } = this;
    if (play === undefined) return;
    const isPhone = stepLayout() === "phone";
    if (!isPhone) this.#drawStage(play);
    const home = part(isPhone ? "solo" : "panel");
    fill(part(isPhone ? "panel" : "solo"));
    fill(
      home,
      this.header(play),
      isPhone && drawSmallCluster(play.player.state),
      drawStep(this.step(play), play.phase),
    );
    if (play.phase !== this.#drawnPhase) part("step-heading").focus();
    this.#drawnPhase = play.phase;
  }

  #drawStage(play: Play): void {
    const { flagMs, prompt, shown, time } = play;
    this.stage.draw({
      ttlMs: shown?.ttlMs ?? 60_000,
      time,
      isGuessing: play.phase === "guess",
      guessMs: flagMs,
      onPoint: play.isMarking ? (atMs) => play.mark(atMs) : undefined,
      onSelect: (node) => {
        if (play.phase === "guess" && prompt.choices.includes(node)) play.watch(node);
      },
    });
  }
}

/** Keeps lines from breaking inside "lnd-2" or "90 s". */
function keepTermsWhole(text: Element): Element {
  for (const parent of text.querySelectorAll("h1, h2, p, [data-part=result], .moment-link")) {
    for (const node of [...parent.childNodes].filter((child) => child instanceof Text)) {
      const pieces = node.data.split(/(\b[a-z]+-\d+|[\d.]+ s\b)/);
      node.replaceWith(
        ...pieces.map((piece, index) =>
          index % 2 === 0 ? piece : make("span", { class: "term" }, piece),
        ),
      );
    }
  }
  return text;
}

function drawStep({ heading, body, next, other }: LessonStep, phase: string): Element {
  const onsubmit = (event: Event) => {
    event.preventDefault();
    next.act?.();
  };
  const isWaiting = next.act === undefined;
  const title = make(
    stepLayout() === "phone" ? "h1" : "h2",
    { tabindex: -1, "data-part": "step-heading" },
    ...heading,
  );
  return make(
    "form",
    { class: "step", "data-key": phase, onsubmit },
    // It may scroll, which a keyboard can only do with the focus in it.
    keepTermsWhole(make("div", { class: "step-text", tabindex: 0 }, title, ...body)),
    make(
      "div",
      { class: "step-buttons" },
      make(
        "button",
        { class: "main", "data-part": "next-step", disabled: isWaiting },
        next.words,
        !isWaiting && keyCap("N"),
        next.progress !== undefined &&
          make("progress", { value: next.progress, "aria-hidden": "true" }),
      ),
      other &&
        make(
          "button",
          { type: "button", class: "plain", disabled: other.act === undefined, onclick: other.act },
          other.words,
          isWaiting && other.act && keyCap("N"),
        ),
    ),
  );
}
