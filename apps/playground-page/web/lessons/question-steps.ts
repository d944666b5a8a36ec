import { choiceWords, isRightGuess } from "../../src/lessons/prompt.ts";
import { formatSpan } from "../../src/view/format-time.ts";
import { keyCap, make, type PageChild } from "../elements.ts";
import { maxGuessMs, type QuestionPlay } from "./question-play.ts";
import { type LessonStep, type StepButton, stepLayout } from "./step.ts";

/** What surrounds a question. */
export interface QuestionParts {
  /** Read before the guess. */
  readonly before: readonly PageChild[];
  /** The small timeline of a phone. */
  readonly lanes: PageChild;
  /** Read after the verdict. */
  readonly why: readonly PageChild[];
  readonly afterwards: StepButton;
}

/** The guess, the run, or the verdict. */
export function questionStep(
  play: QuestionPlay,
  { before, lanes, why, afterwards }: QuestionParts,
): LessonStep {
  const { phase, guess, prompt, player } = play;
  const isStrip = stepLayout() === "strip";
  const hasChoices = prompt.time === undefined || (isStrip && prompt.choices.length > 0);
  const choices = hasChoices && drawChoices(play);
  if (phase === "guess") {
    return {
      heading: [prompt.ask],
      body: [...before, ...(hasChoices ? [choices] : [lanes, ...drawTimeField(play)])],
      next: {
        words: "See what happens",
        act: guess === undefined ? undefined : () => play.watch(guess),
      },
      other: { words: "Show me without a guess", act: () => play.watch(undefined) },
    };
  }
  // The strip keeps its content, so that nothing below it moves.
  const reminder = isStrip
    ? [...before, choices]
    : [make("p", { class: "quiet" }, prompt.ask), lanes];
  if (phase === "watch") {
    return {
      heading: [guess === undefined ? "Watch what happens." : saidWords(play)],
      body: reminder,
      next: {
        words: "Skip to the answer",
        act: play.run && (() => player.reveal()),
        progress: play.playedShare,
      },
      other: { words: player.isPlaying ? "Pause" : "Play", act: play.run && (() => play.toggle()) },
    };
  }
  return {
    heading: drawVerdict(play),
    body: isStrip ? reminder : [...reminder, ...why],
    next: afterwards,
    other: { words: "Watch it again", act: () => play.watch(guess) },
  };
}

function saidWords({ guess = "", prompt }: QuestionPlay): string {
  if (typeof guess === "string" && stepLayout() === "strip")
    return `You said ${prompt.choices.indexOf(guess) + 1}.`;
  return typeof guess === "number" ? `You said ${guess / 1000} s.` : `You said “${guess}”.`;
}

function drawVerdict(play: QuestionPlay): readonly PageChild[] {
  const { guess, run, isRight } = play;
  const answer = run?.answer;
  const isTime = typeof answer === "number";
  const found = isTime ? `It took ${formatSpan(answer)}.` : `The answer: ${answer}.`;
  const praise = isTime ? `Right: it took ${formatSpan(answer)}.` : "Right.";
  return [
    guess !== undefined && `${saidWords(play)} `,
    make(
      "strong",
      { class: isRight ? "right" : "wrong", "data-part": "result" },
      isRight ? praise : found,
    ),
  ];
}

function drawChoices(play: QuestionPlay): Element {
  const { prompt, phase, guess, run } = play;
  const buttons = prompt.choices.map((choice, index) => {
    const isRight = phase === "reveal" && isRightGuess(prompt, choice, run?.answer);
    const isWrong = phase === "reveal" && !isRight && choice === guess;
    return make(
      "button",
      {
        type: "button",
        class: isRight ? "choice is-answer" : "choice",
        "data-press": index + 1,
        "aria-pressed": String(choice === guess),
        disabled: phase !== "guess",
        // A thumb slips easily, so on a phone the large button confirms the choice.
        onclick: () => (stepLayout() === "phone" ? play.setGuess(choice) : play.watch(choice)),
      },
      index < 9 && keyCap(String(index + 1)),
      make("span", {}, choiceWords(choice)),
      isRight && make("strong", { class: "right" }, "✓ right"),
      isWrong && make("strong", { class: "wrong" }, "✕ wrong"),
    );
  });
  return make(
    "div",
    { class: "choices answers", role: "group", "aria-label": "Your guess" },
    ...buttons,
  );
}

function drawTimeField(play: QuestionPlay): readonly PageChild[] {
  const stepSeconds = play.time.toMs - play.stopMs > 40_000 ? 5 : 1;
  const stepper = (sign: string, label: string, seconds: number) => {
    const onclick = () => play.setGuess(Number(play.guess ?? 0) + seconds * 1000);
    return make(
      "button",
      { type: "button", "aria-label": `${stepSeconds} s ${label}`, onclick },
      sign,
    );
  };
  const input = make("input", {
    type: "number",
    min: 0,
    max: maxGuessMs / 1000,
    step: "any",
    placeholder: "?",
    "aria-label": "Your guess in seconds",
    value: typeof play.guess === "number" ? play.guess / 1000 : "",
    oninput: ({ target }) => {
      const seconds = (target as HTMLInputElement).valueAsNumber;
      play.setGuess(Number.isNaN(seconds) ? undefined : Math.round(seconds * 1000));
    },
  });
  const hint =
    stepLayout() === "phone" ? "Or drag along the timeline." : "Or click on the timeline.";
  return [
    make(
      "div",
      { class: "guess-field" },
      stepper("−", "less", -stepSeconds),
      make("span", {}, input, " seconds"),
      stepper("+", "more", stepSeconds),
    ),
    make("p", { class: "quiet hint" }, hint),
  ];
}
