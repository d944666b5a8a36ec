import { formatSeconds } from "@leaderlab/clock";
import { choiceLabel, isCorrectGuess } from "../../src/lessons/prompt.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { keyCap, make, type PageChild } from "../dom/elements.ts";
import type { MomentPlayback } from "../player/moment-playback.ts";
import { describePosition, drawMoments, drawSentence, narrate } from "./moment-view.ts";
import { maxGuessMs, type QuestionSession } from "./question-session.ts";
import { type LessonStep, type StepButton, stepLayout } from "./step.ts";

/** The content around a question. */
export interface QuestionContent {
  /** Shown before the guess. */
  readonly before: readonly PageChild[];
  /** The compact timeline for phones. */
  readonly lanes: PageChild;
  /** Shown right below the verdict. */
  readonly takeaway?: PageChild;
  /** Shown with the verdict, before the list of moments. */
  readonly why: readonly PageChild[];
  readonly nextButton: StepButton;
}

/** Returns the step for the guess, the playback or the verdict. */
export function questionStep(session: QuestionSession, content: QuestionContent): LessonStep {
  const { phase, playback } = session;
  if (phase === "guess") return guessStep(session, content);
  if (phase !== "watch") return verdictStep(session, content);
  return playback ? momentStep(session, playback, content) : runStep(session, content);
}

function guessStep(session: QuestionSession, { before, lanes }: QuestionContent): LessonStep {
  const { guess, prompt } = session;
  const input = hasChoices(session) ? [drawChoices(session)] : [lanes, ...drawTimeField(session)];
  return {
    heading: [prompt.ask],
    body: [...before, ...input],
    next: {
      caption: "See what happens",
      onClick: guess === undefined ? undefined : () => session.watch(guess),
    },
    other: { caption: "Skip the guess", onClick: () => session.watch(undefined) },
  };
}

/** Returns the step that leads from moment to moment. */
function momentStep(
  session: QuestionSession,
  playback: MomentPlayback,
  content: QuestionContent,
): LessonStep {
  const latest = playback.moments[playback.latest];
  const restart = { caption: "Start again", onClick: () => session.watch(session.guess) };
  const skip = { caption: "Skip to the answer", onClick: () => session.showAnswer() };
  const step = {
    heading: latest === undefined ? ["Watch what happens."] : drawSentence(latest),
    narration: { ...narrate(playback), isStale: playback.current === undefined },
    body: drawReminder(session, content),
    next: { caption: "Continue", key: "Space", onClick: () => session.continue() },
  };
  if (stepLayout() !== "phone") return { ...step, other: restart, third: skip };
  // A phone pins only Continue and a way out, to leave room for the diagram.
  const position = make("p", { class: "quiet" }, describePosition(playback).join(" "));
  const again = make("button", { type: "button", onclick: restart.onClick }, restart.caption);
  return { ...step, body: [position, ...step.body, again], other: skip };
}

/** Returns the step for a run that has no moments to wait at, or is still being simulated. */
function runStep(session: QuestionSession, content: QuestionContent): LessonStep {
  const { guess, run, player } = session;
  return {
    heading: [guess === undefined ? "Watch what happens." : describeGuess(session)],
    body: drawReminder(session, content),
    next: {
      caption: "Skip to the answer",
      onClick: run && (() => session.showAnswer()),
      progress: session.playbackProgress,
    },
    other: {
      caption: player.isPlaying ? "Pause" : "Play",
      onClick: run && (() => session.toggle()),
    },
  };
}

/** Returns the verdict. While the reader revisits a moment, its sentence is the heading again. */
function verdictStep(session: QuestionSession, content: QuestionContent): LessonStep {
  const { playback, moment } = session;
  const { takeaway, lanes, why, nextButton } = content;
  const ask = make("p", { class: "quiet" }, session.prompt.ask);
  const details =
    stepLayout() === "strip"
      ? drawReminder(session, content)
      : [ask, ...why, lanes, playback && drawMoments(playback, session.stopMs)];
  return {
    heading: moment === undefined ? drawVerdict(session) : drawSentence(moment),
    ...(playback && { narration: { ...narrate(playback), lead: !moment && takeaway } }),
    body: [!playback && takeaway, ...details],
    next: nextButton,
    other: { caption: "Watch again", onClick: () => session.watch(session.guess) },
  };
}

/** Draws what stays on display after the guess: the question, the guess and the moments. */
function drawReminder(session: QuestionSession, content: QuestionContent): readonly PageChild[] {
  const { prompt, guess, playback, stopMs } = session;
  if (stepLayout() === "strip") {
    const choices = hasChoices(session) && drawChoices(session);
    // Without moments, keep the content so that the layout below does not shift.
    if (playback === undefined) return [...content.before, choices];
    return [make("p", { class: "quiet" }, prompt.ask), choices];
  }
  const label = typeof guess === "number" ? formatSeconds(guess) : guess;
  return [
    content.lanes,
    make("p", { class: "quiet" }, prompt.ask),
    playback && label && make("div", {}, "Your guess: ", make("strong", {}, label)),
    playback && drawMoments(playback, stopMs),
  ];
}

function hasChoices({ prompt }: QuestionSession): boolean {
  return prompt.time === undefined || (stepLayout() === "strip" && prompt.choices.length > 0);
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
