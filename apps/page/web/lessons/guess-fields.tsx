import { useState } from "preact/hooks";
import { choiceLabel, type GuessValue, isCorrectGuess } from "../../src/lessons/prompt.ts";
import { useDigits } from "../screens/use-shortcuts.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { maxGuessMs, type QuestionSession } from "./question-session.ts";
import { type StepLayout, useStepLayout } from "./step-context.ts";

/** Whether the reader picks from a list. An audience does so even if the answer is a time. */
export function hasChoices({ prompt }: QuestionSession, layout: StepLayout): boolean {
  return prompt.time === undefined || (layout === "strip" && prompt.choices.length > 0);
}

/** The possible answers. After the guess, they show which was chosen and which is right. */
export function Choices({ session }: { session: QuestionSession }) {
  const { prompt, phase, guess, run } = session;
  const isPhone = useStepLayout() === "phone";
  // On a phone it is easy to tap the wrong choice, so the main button confirms it.
  const choose = (choice: GuessValue) =>
    isPhone ? session.setGuess(choice) : session.watch(choice);
  useDigits(phase === "guess" ? prompt.choices : [], choose);
  return (
    // biome-ignore lint/a11y/useSemanticElements: These are buttons, and not form fields.
    <div class="choices answers" role="group" aria-label="Your guess">
      {prompt.choices.map((choice, index) => {
        const isCorrect = phase === "reveal" && isCorrectGuess(prompt, choice, run?.answer);
        const isWrong = phase === "reveal" && !isCorrect && choice === guess;
        return (
          <Button
            key={choice}
            class={classes("choice", isCorrect && "is-answer")}
            aria-pressed={choice === guess}
            disabled={phase !== "guess"}
            onClick={() => choose(choice)}
          >
            {index < 9 && <kbd>{index + 1}</kbd>}
            <span>{choiceLabel(choice)}</span>
            {isCorrect && <strong class="right">✓ right</strong>}
            {isWrong && <strong class="wrong">✕ wrong</strong>}
          </Button>
        );
      })}
    </div>
  );
}

const toGuess = (text: string) => (text === "" ? undefined : Math.round(Number(text) * 1000));

/** The field for guessing a time. */
export function TimeField({ session }: { session: QuestionSession }) {
  const { guess } = session;
  const isPhone = useStepLayout() === "phone";
  // The text is kept as typed, such as "1.0", until the guess is changed in another way.
  const [typed, setTyped] = useState("");
  const type = (text: string) => {
    setTyped(text);
    session.setGuess(toGuess(text));
  };
  const stepSeconds = session.time.toMs - session.stopMs > 40_000 ? 5 : 1;
  const add = (seconds: number) => session.setGuess(Number(guess ?? 0) + seconds * 1000);
  return (
    <>
      <div class="guess-field">
        <Button aria-label={`${stepSeconds} s less`} onClick={() => add(-stepSeconds)}>
          −
        </Button>
        <span>
          <input
            type="number"
            min={0}
            max={maxGuessMs / 1000}
            step="any"
            placeholder="?"
            aria-label="Your guess in seconds"
            value={toGuess(typed) === guess ? typed : String(Number(guess) / 1000)}
            onInput={({ currentTarget }) => type(currentTarget.value)}
          />{" "}
          seconds
        </span>
        <Button aria-label={`${stepSeconds} s more`} onClick={() => add(stepSeconds)}>
          +
        </Button>
      </div>
      <p class="quiet hint">Or {isPhone ? "drag along" : "click on"} the timeline.</p>
    </>
  );
}
