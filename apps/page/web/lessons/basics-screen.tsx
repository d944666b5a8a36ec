import { useState } from "preact/hooks";
import { basicsDowntimeSeconds, basicsPauseSeconds, basicsSteps } from "../../src/course/basics.ts";
import { viewBasics } from "../../src/course/basics-drawing.ts";
import { basicsLesson, coreQuestions } from "../../src/course/curriculum.ts";
import { ClusterDrawing } from "../drawing/mechanism/cluster-drawing.tsx";
import { Screen } from "../screens/screen.tsx";
import { useShortcuts } from "../screens/use-shortcuts.ts";
import { Button } from "../ui/button.tsx";
import { focusOnMount } from "../ui/focus-on-mount.ts";
import { prefersReducedMotion, useFrames } from "../ui/frames.ts";
import type { LessonProgress } from "./lesson-progress.ts";
import { Sentence } from "./prose.tsx";

/** Each step has a card, except the last, which continues on the card before it. */
const cards = basicsSteps.slice(0, -1);
/** How much faster than real time the lease counts down. */
const speed = 2.5;
const firstQuestion = `#lesson=${coreQuestions[0].lesson}`;

/** Lesson 0, which builds the diagram one piece at a time. It needs no simulator. */
export function BasicsScreen({ progress }: { progress: LessonProgress }) {
  const [step, setStep] = useState(0);
  const goTo = (target: number) => {
    if (target === cards.length) progress.markFinished(basicsLesson.lesson);
    if (target < basicsSteps.length) setStep(target);
    else location.assign(firstQuestion);
  };
  useShortcuts({ N: () => goTo(step + 1) });
  return (
    <Screen name="Lessons" layout="basics" title={basicsLesson.title}>
      <main class="solo">
        <header class="basics-header">
          <a class="home" href="#lessons">
            ← Lessons
          </a>
          <h1>{basicsLesson.title}</h1>
          <p class="quiet">Lesson 0. No background needed.</p>
          <a href={firstQuestion}>I know this: skip to lesson 1</a>
        </header>
        <Card key={step} step={step} onGoTo={goTo} />
      </main>
    </Screen>
  );
}

function Card({ step, onGoTo }: { step: number; onGoTo: (step: number) => void }) {
  const { title, text = "", action } = basicsSteps[step] ?? {};
  const number = Math.min(step + 1, cards.length);
  const earlierText = cards.slice(0, number - 1).map((card) => card.text);
  const downSeconds = useDownSeconds(step);
  return (
    <div class="basics">
      <div class="step-count">
        Step {number} of {cards.length}
        <progress max={cards.length} value={number} aria-hidden="true" />
      </div>
      <ClusterDrawing drawing={viewBasics(step, downSeconds)} isPlaying={false} />
      <h2 ref={focusOnMount} tabIndex={-1} data-part="step-heading">
        {title}
      </h2>
      <p>
        <Sentence text={text} known={earlierText.join(" ")} />
      </p>
      <div class="step-buttons">
        <Button class="main" onClick={() => onGoTo(step + 1)}>
          {action}
          <kbd>N</kbd>
        </Button>
        <Button class="plain" disabled={step === 0} onClick={() => onGoTo(step - 1)}>
          Back
        </Button>
      </div>
    </div>
  );
}

/** The time since lnd-1 crashed, which runs up to the step's end and stops there. */
function useDownSeconds(step: number): number {
  const [from, to] = getDownRange(step);
  const [seconds, setSeconds] = useState<number>(prefersReducedMotion() ? to : from);
  useFrames((elapsedMs) => setSeconds(Math.min(to, seconds + (elapsedMs / 1000) * speed)));
  return seconds;
}

/** The downtime starts on the last card, pauses there, and runs to its end in the final step. */
function getDownRange(step: number): readonly [fromSeconds: number, toSeconds: number] {
  if (step === cards.length) return [basicsPauseSeconds, basicsDowntimeSeconds];
  return step === cards.length - 1 ? [0, basicsPauseSeconds] : [0, 0];
}
