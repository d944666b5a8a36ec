import {
  type GuessValue,
  isRightGuess,
  type QuestionPrompt,
  type QuestionRun,
} from "../../src/lessons/prompt.ts";
import type { Player } from "../player.ts";
import type { VisibleTime } from "../timeline-scale.ts";

/** The steps of a question, then those that only a lesson has. `why` is a step of its own on a projector only. */
export type LessonPhase = "guess" | "watch" | "reveal" | "why" | "repair" | "rerun" | "solved";

/** What follows the question takes this long to watch. */
const watchMs = 8000;
/** The longest time that can be guessed. */
export const maxGuessMs = 3_600_000;

/** Whether the reader wants to see results without animation. */
export function prefersStillness(): boolean {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}

/** A question in progress: the guess, the run that answers it, and the verdict. */
export class QuestionPlay {
  readonly prompt: QuestionPrompt;
  readonly player: Player;
  phase: LessonPhase = "guess";
  guess: GuessValue | undefined;
  /** The run that answers the question; undefined while it is computed. */
  run: QuestionRun | undefined;
  /** The run in the player: that one, or a repaired one. */
  shown: QuestionRun | undefined;

  constructor(prompt: QuestionPrompt, player: Player) {
    this.prompt = prompt;
    this.player = player;
  }

  get stopMs(): number {
    return this.shown?.stopMs ?? 0;
  }

  get isRight(): boolean {
    return isRightGuess(this.prompt, this.guess, this.run?.answer);
  }

  /** The guessed moment, while the run that was asked about is shown. */
  get flagMs(): number | undefined {
    if (typeof this.guess !== "number" || this.shown !== this.run) return undefined;
    return this.stopMs + this.guess;
  }

  /** Whether a click on the timeline places the flag. */
  get isMarking(): boolean {
    return this.phase === "guess" && this.prompt.time !== undefined;
  }

  /** How much of the run after the question has been played, from 0 to 1. */
  get playedShare(): number {
    const { presentMs, knownMs } = this.player;
    return (presentMs - this.stopMs) / Math.max(1, knownMs - this.stopMs);
  }

  /** From shortly before the incident began to the end of the run. */
  get time(): VisibleTime {
    const { actions, knownMs } = this.player;
    const toMs = Math.max(knownMs, this.stopMs + 5000);
    const earliestMs = this.stopMs - 2 * (toMs - this.stopMs);
    const first = actions.find(({ event }) => event.atMs >= earliestMs);
    const beganMs = Math.min(this.stopMs, first?.event.atMs ?? this.stopMs);
    return { fromMs: Math.max(0, beganMs - 0.08 * (toMs - beganMs)), toMs };
  }

  /** Shows the run at the question. A reader who has already answered sees the rest at once. */
  begin(run: QuestionRun): void {
    this.run = run;
    this.show(run);
    if (this.phase === "watch") this.playRest();
  }

  setGuess(guess: GuessValue | undefined): void {
    this.guess = typeof guess === "number" ? Math.min(maxGuessMs, Math.max(0, guess)) : guess;
    this.player.touch();
  }

  /** Guesses a moment of the timeline, in whole seconds. */
  mark(atMs: number): void {
    this.setGuess(1000 * Math.round((atMs - this.stopMs) / 1000));
  }

  /** Plays what follows the question; undefined: without a guess. */
  watch(guess: GuessValue | undefined): void {
    this.guess = guess;
    this.goTo("watch");
    if (this.run !== undefined) this.begin(this.run);
  }

  /** What Play does: it starts the run during the guess, and starts over at the end. */
  toggle(): void {
    const { player } = this;
    if (this.phase === "guess") {
      this.watch(this.guess);
      return;
    }
    if (player.cursorMs >= player.knownMs) player.seek(this.stopMs);
    player.setPlaying(!player.isPlaying);
  }

  /** Called with each frame: the verdict follows the end of the run. */
  tick(): void {
    const { player } = this;
    if (this.run === undefined || player.cursorMs < player.knownMs) return;
    if (player.isPlaying) player.setPlaying(false);
    this.finish();
  }

  goTo(phase: LessonPhase): void {
    this.phase = phase;
    this.player.touch();
  }

  protected finish(): void {
    if (this.phase === "watch") this.goTo("reveal");
  }

  protected show(run: QuestionRun): void {
    this.shown = run;
    // The player looks ahead to show hanging invoices, which would give the answer away.
    const past = run.events.filter(({ atMs, kind }) =>
      kind === "invoiceFailed" ? atMs < run.stopMs : atMs <= run.stopMs,
    );
    this.player.load(this.phase === "guess" ? past : run.events, run.nowMs, run.stopMs);
    this.player.countFromPresent();
  }

  protected playRest(lastsMs = watchMs): void {
    this.player.speed = Math.max(1, (this.player.knownMs - this.stopMs) / lastsMs);
    if (prefersStillness()) this.player.reveal();
    else this.player.setPlaying(true);
  }
}
