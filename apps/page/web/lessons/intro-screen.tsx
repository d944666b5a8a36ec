import { useState } from "preact/hooks";
import { openingLesson } from "../../src/course/opening-lesson.ts";
import { sitePreview } from "../../src/course/share-pages.ts";
import { answerOpeningPrompt, openingPrompt } from "../../src/lessons/opening-prompt.ts";
import { type GuessValue, isCorrectGuess } from "../../src/lessons/prompt.ts";
import { hasManual } from "../screens/host.ts";
import { DocumentState } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import { useDigits, useShortcuts } from "../screens/use-shortcuts.ts";
import { prefersReducedMotion } from "../ui/frames.ts";
import type { Course } from "./course.ts";
import { Landing } from "./landing.tsx";
import { getBounds, type Teaser } from "./teaser.tsx";

/** How much time after "now" the landing page's lanes cover. */
const visibleRangeMs = 60_000;

/** The screen for a first visit. The recording that answers its question loads while it is read. */
export function IntroScreen(props: { course: Course; onExplain: (teaser: Teaser) => void }) {
  const { course, onExplain } = props;
  const { value: answerMs = 0, isLoading } = useLoading(async () => {
    await course.load();
    const run = await course.firstRun(course.lessonNamed(openingLesson));
    return Number(answerOpeningPrompt(run).answer);
  });
  const [phase, setPhase] = useState<"asking" | "playing" | "answered">("asking");
  const [guess, setGuess] = useState<GuessValue>();
  const play = (value?: GuessValue) => {
    setGuess(value);
    setPhase(prefersReducedMotion() ? "answered" : "playing");
  };
  const reveal = () => setPhase("answered");
  const explain = () =>
    onExplain({ guess, boxes: [...document.querySelectorAll(".claimant")].map(getBounds) });
  useDigits(phase === "asking" ? openingPrompt.choices : [], play);
  useShortcuts({ N: { asking: () => play(), playing: reveal, answered: explain }[phase] });
  const future = phase !== "asking" && (
    <div style={{ "--overlap": `${(100 * answerMs) / visibleRangeMs}%` }} onAnimationEnd={reveal}>
      <b>leader</b>
      <span>exits</span>
      <b>also leader</b>
      <span>leader</span>
    </div>
  );
  const result = {
    answer: `For ${Math.round(answerMs / 1000)} seconds.`,
    verdict: judge(guess, answerMs),
  };
  return (
    <>
      <DocumentState layout="intro" title={sitePreview.title} isLoading={isLoading} />
      <Landing
        hasManual={hasManual}
        future={future}
        result={phase === "answered" ? result : undefined}
      />
    </>
  );
}

function judge(guess: GuessValue | undefined, answerMs: number): string {
  if (guess === undefined) return "";
  if (isCorrectGuess(openingPrompt, guess, answerMs)) return " You were right.";
  const seconds = Number(guess) / 1000;
  return ` You guessed ${seconds < 1 ? "under one" : seconds}.`;
}
