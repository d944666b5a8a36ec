import { formatSeconds } from "@leaderlab/clock";
import { choiceLabel, isCorrectGuess } from "../../src/lessons/prompt.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { keyCap, make, type PageChild } from "../dom/elements.ts";
import { maxGuessMs, type QuestionSession } from "./question-session.ts";
import { type LessonStep, type StepButton, stepLayout } from "./step.ts";
import { drawMoments } from "./text-view.ts";

/** The content around a question. */
export interface QuestionContent {
  /** Shown before the guess. */
  readonly before: readonly PageChild[];
  /** The compact timeline for phones. */
  readonly lanes: PageChild;
  /** Shown after the verdict. */
  readonly why: readonly PageChild[];
  readonly nextButton: StepButton;
}

/** Returns the step for the guess, the run or the verdict. */
export function questionStep(
  session: QuestionSession,
  { before, lanes, why, nextButton }: QuestionContent,
): LessonStep {
  const { phase, guess, prompt, player } = session;
  const isStrip = stepLayout() === "strip";
  const hasChoices = prompt.time === undefined || (isStrip && prompt.choices.length > 0);
  const choices = hasChoices && drawChoices(session);
  if (phase === "guess") {
    return {
      heading: [prompt.ask],
      body: [...before, ...(hasChoices ? [choices] : [lanes, ...drawTimeField(session)])],
      next: {
        caption: "See what happens",
        onClick: guess === undefined ? undefined : () => session.watch(guess),
      },
      other: { caption: "Skip the guess", onClick: () => session.watch(undefined) },
    };
  }
  // In presentation mode, keep the content so that the layout below does not shift.
  const reminder = isStrip
    ? [...before, choices]
    : [make("p", { class: "quiet" }, prompt.ask), lanes, drawMoments(session)];
  if (phase === "watch") {
    return {
      heading: [guess === undefined ? "Watch what happens." : describeGuess(session)],
      body: reminder,
      next: {
        caption: "Skip to the answer",
        onClick: session.run && (() => player.reveal()),
        progress: session.playbackProgress,
      },
      other: {
        caption: player.isPlaying ? "Pause" : "Play",
        onClick: session.run && (() => session.toggle()),
      },
    };
  }
  return {
    heading: drawVerdict(session),
    body: isStrip ? reminder : [...reminder, ...why],
    next: nextButton,
    other: { caption: "Watch again", onClick: () => session.watch(guess) },
  };
}

function describeGuess({ guess = "", prompt }: QuestionSession): string {
  if (typeof guess === "string" && stepLayout() === "strip")
    return `You guessed answer ${prompt.choices.indexOf(guess) + 1}.`;
  return typeof guess === "number"
    ? `You guessed ${formatSeconds(guess)}.`
    : `You guessed “${guess}”.`;
}

function drawVerdict(session: QuestionSession): readonly PageChild[] {
  const { guess, run, isCorrect } = session;
  const answer = run?.answer;
  const isTime = typeof answer === "number";
  const answerText = isTime ? `It took ${formatDuration(answer)}.` : `The answer: ${answer}.`;
  const correctText = isTime ? `Right: it took ${formatDuration(answer)}.` : "Right.";
  return [
    guess !== undefined && `${describeGuess(session)} `,
    make(
      "strong",
      { class: isCorrect ? "right" : guess !== undefined && "wrong", "data-part": "result" },
      isCorrect ? correctText : answerText,
    ),
  ];
}

function drawChoices(session: QuestionSession): Element {
  const { prompt, phase, guess, run } = session;
  const buttons = prompt.choices.map((choice, index) => {
    const isCorrect = phase === "reveal" && isCorrectGuess(prompt, choice, run?.answer);
    const isWrong = phase === "reveal" && !isCorrect && choice === guess;
    return make(
      "button",
      {
        type: "button",
        class: isCorrect ? "choice is-answer" : "choice",
        "data-press": index + 1,
        "aria-pressed": String(choice === guess),
        disabled: phase !== "guess",
        // On a phone it is easy to tap the wrong choice, so the main button confirms it.
        onclick: () =>
          stepLayout() === "phone" ? session.setGuess(choice) : session.watch(choice),
      },
      index < 9 && keyCap(String(index + 1)),
      make("span", {}, choiceLabel(choice)),
      isCorrect && make("strong", { class: "right" }, "✓ right"),
      isWrong && make("strong", { class: "wrong" }, "✕ wrong"),
    );
  });
  return make(
    "div",
    { class: "choices answers", role: "group", "aria-label": "Your guess" },
    ...buttons,
  );
}

function drawTimeField(session: QuestionSession): readonly PageChild[] {
  const stepSeconds = session.time.toMs - session.stopMs > 40_000 ? 5 : 1;
  const drawStepButton = (symbol: string, label: string, seconds: number) => {
    const onclick = () => session.setGuess(Number(session.guess ?? 0) + seconds * 1000);
    return make(
      "button",
      { type: "button", "aria-label": `${stepSeconds} s ${label}`, onclick },
      symbol,
    );
  };
  const input = make("input", {
    type: "number",
    min: 0,
    max: maxGuessMs / 1000,
    step: "any",
    placeholder: "?",
    "aria-label": "Your guess in seconds",
    value: typeof session.guess === "number" ? session.guess / 1000 : "",
    oninput: ({ target }) => {
      const seconds = (target as HTMLInputElement).valueAsNumber;
      session.setGuess(Number.isNaN(seconds) ? undefined : Math.round(seconds * 1000));
    },
  });
  const hint =
    stepLayout() === "phone" ? "Or drag along the timeline." : "Or click on the timeline.";
  return [
    make(
      "div",
      { class: "guess-field" },
      drawStepButton("−", "less", -stepSeconds),
      make("span", {}, input, " seconds"),
      drawStepButton("+", "more", stepSeconds),
    ),
    make("p", { class: "quiet hint" }, hint),
  ];
}
