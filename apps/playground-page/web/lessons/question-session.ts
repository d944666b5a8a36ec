import {
  type GuessValue,
  isCorrectGuess,
  type QuestionPrompt,
  type QuestionRun,
} from "../../src/lessons/prompt.ts";
import type { ShownParts } from "../../src/lessons/shown-parts.ts";
import { ClientCast } from "../../src/scene/client-cast.ts";
import type { Player } from "../player/player.ts";
import type { Marker } from "../timeline/markers.ts";
import type { VisibleTime } from "../timeline/timeline-scale.ts";

/**
 * The phases of a question (`guess`, `watch`, `reveal`), followed by the phases that only lessons
 * have. `why` is only a separate phase in presentation mode.
 */
export type LessonPhase = "guess" | "watch" | "reveal" | "why" | "repair" | "rerun" | "solved";

/** How long the part of the run after the question takes to play. */
const watchMs = 6000;
/** The longest time that can be guessed. */
export const maxGuessMs = 3_600_000;

/** Whether the user has asked for reduced motion. */
export function prefersReducedMotion(): boolean {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}

/** A question in progress: the guess, the run that answers it, and the verdict. */
export class QuestionSession {
  readonly prompt: QuestionPrompt;
  readonly player: Player;
  phase: LessonPhase = "guess";
  guess: GuessValue | undefined;
  /** The run that answers the question. Undefined while it is being computed. */
  run: QuestionRun | undefined;
  /** The run in the player, which is either `run` or a rerun with the reader's fix. */
  displayedRun: QuestionRun | undefined;

  constructor(prompt: QuestionPrompt, player: Player) {
    this.prompt = prompt;
    this.player = player;
  }

  get stopMs(): number {
    return this.displayedRun?.stopMs ?? 0;
  }

  get isCorrect(): boolean {
    return isCorrectGuess(this.prompt, this.guess, this.run?.answer);
  }

  /** The position of the guess on the timeline. Undefined while a rerun is displayed. */
  get guessMarkerMs(): number | undefined {
    if (typeof this.guess !== "number" || this.displayedRun !== this.run) return undefined;
    return this.stopMs + this.guess;
  }

  /**
   * The numbered moments that playback has reached. Undefined if the displayed run has no
   * explanation.
   */
  get markers(): readonly Marker[] | undefined {
    const moments = this.displayedRun?.explanation?.moments;
    if (moments === undefined) return undefined;
    const { presentMs, cursorMs } = this.player;
    const reached = this.phase === "guess" ? [] : moments.filter(({ atMs }) => atMs <= presentMs);
    const current = reached.findLastIndex(({ atMs }) => atMs <= cursorMs);
    return reached.map(({ atMs, title }, index) => ({
      number: index + 1,
      atMs,
      title,
      isCurrent: index === current,
    }));
  }

  /** The parts that the current moment names. */
  get shows(): ShownParts | undefined {
    const index = this.markers?.findIndex(({ isCurrent }) => isCurrent) ?? -1;
    return this.displayedRun?.explanation?.moments[index]?.shows;
  }

  /** Whether a click on the timeline sets the guess. */
  get isPickingTime(): boolean {
    return this.phase === "guess" && this.prompt.time !== undefined;
  }

  /** The fraction of the run after the question that has been played. */
  get playbackProgress(): number {
    const { presentMs, knownMs } = this.player;
    return (presentMs - this.stopMs) / Math.max(1, knownMs - this.stopMs);
  }

  /** The range from shortly before the incident to the end of the run. */
  get time(): VisibleTime {
    const { actions, knownMs } = this.player;
    const toMs = Math.max(knownMs, this.stopMs + 2500);
    const earliestMs = this.stopMs - 2 * (toMs - this.stopMs);
    const first = actions.find(({ event }) => event.atMs >= earliestMs);
    const firstMomentMs = this.displayedRun?.explanation?.moments[0]?.atMs;
    const incidentStartMs = Math.min(
      this.stopMs,
      firstMomentMs ?? first?.event.atMs ?? this.stopMs,
    );
    return { fromMs: Math.max(0, incidentStartMs - 0.08 * (toMs - incidentStartMs)), toMs };
  }

  /** Shows the run at the question, and plays the rest if the reader has already answered. */
  begin(run: QuestionRun): void {
    this.run = run;
    this.show(run);
    if (this.phase === "watch") this.playRest();
  }

  setGuess(guess: GuessValue | undefined): void {
    this.guess = typeof guess === "number" ? Math.min(maxGuessMs, Math.max(0, guess)) : guess;
    this.player.invalidate();
  }

  /** Sets the guess from a time on the timeline, rounded to whole seconds. */
  mark(atMs: number): void {
    this.setGuess(1000 * Math.round((atMs - this.stopMs) / 1000));
  }

  /** Plays the rest of the run. An undefined guess means that the reader skipped it. */
  watch(guess: GuessValue | undefined): void {
    this.guess = guess;
    this.goTo("watch");
    if (this.run !== undefined) this.begin(this.run);
  }

  /** Handles the Play button: starts the run during the guess, and replays it at the end. */
  toggle(): void {
    const { player } = this;
    if (this.phase === "guess") {
      this.watch(this.guess);
      return;
    }
    if (player.cursorMs >= player.knownMs) player.seek(this.stopMs);
    player.setPlaying(!player.isPlaying);
  }

  /** Called on every frame, to show the verdict once the run has ended. */
  tick(): void {
    const { player } = this;
    if (this.run === undefined || player.cursorMs < player.knownMs) return;
    if (player.isPlaying) player.setPlaying(false);
    this.finish();
  }

  goTo(phase: LessonPhase): void {
    this.phase = phase;
    this.player.invalidate();
  }

  protected finish(): void {
    if (this.phase !== "watch") return;
    this.goTo("reveal");
    const { answer, explanation } = this.run ?? {};
    const answerMs = typeof answer === "number" ? this.stopMs + answer : this.player.cursorMs;
    this.player.seek(explanation?.verdictMs ?? answerMs);
  }

  protected show(run: QuestionRun): void {
    this.displayedRun = run;
    // Withhold later events, because the player looks ahead for hanging invoices and would reveal
    // the answer.
    const pastEvents = run.events.filter(({ atMs, kind }) =>
      kind === "invoiceFailed" ? atMs < run.stopMs : atMs <= run.stopMs,
    );
    this.player.load(this.phase === "guess" ? pastEvents : run.events, run.nowMs, run.stopMs);
    if (run.etcdTrace !== undefined) this.player.setCast(new ClientCast(run.events, run.etcdTrace));
    this.player.anchorAt(run.stopMs);
  }

  protected playRest(durationMs = watchMs): void {
    this.player.speed = Math.max(1, (this.player.knownMs - this.stopMs) / durationMs);
    if (prefersReducedMotion()) this.player.reveal();
    else this.player.setPlaying(true);
  }
}
