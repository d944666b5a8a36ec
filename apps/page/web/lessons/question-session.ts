import { type LessonText, readText } from "../../src/lessons/lesson-text.ts";
import type { Moment } from "../../src/lessons/moments.ts";
import {
  type GuessValue,
  isCorrectGuess,
  type QuestionPrompt,
  type QuestionRun,
} from "../../src/lessons/prompt.ts";
import type { ShownParts } from "../../src/lessons/shown-parts.ts";
import { MomentPlayback } from "../player/moment-playback.ts";
import { Player } from "../player/player.ts";
import type { Marker } from "../timeline/markers.tsx";
import type { VisibleTime } from "../timeline/timeline-scale.ts";
import { prefersReducedMotion } from "../ui/frames.ts";
import { Store } from "../ui/store.ts";

/**
 * The phases of a question (`guess`, `watch`, `reveal`), followed by the phases that only lessons
 * have.
 */
export type LessonPhase = "guess" | "watch" | "reveal" | "repair" | "rerun" | "solved";

/** How long a run without moments takes to play, from the question to its end. */
const watchMs = 6000;
/** The longest time that can be guessed. */
export const maxGuessMs = 3_600_000;

/** A question in progress: the guess, the run that answers it, and the verdict. */
export class QuestionSession extends Store {
  readonly prompt: QuestionPrompt;
  readonly text: LessonText;
  readonly player = new Player();
  phase: LessonPhase = "guess";
  guess: GuessValue | undefined;
  /** The run that answers the question. Undefined while it is being computed. */
  run: QuestionRun | undefined;
  /** The run in the player, which is either `run` or a rerun with the reader's fix. */
  displayedRun: QuestionRun | undefined;
  /** Undefined during the guess, and if the displayed run has no moments. */
  playback: MomentPlayback | undefined;

  constructor(prompt: QuestionPrompt, text: string) {
    super();
    this.prompt = prompt;
    this.text = readText(text);
  }

  get stopMs(): number {
    return this.displayedRun?.stopMs ?? 0;
  }

  /** The sentence that takes the place of the run's own headline, if any. */
  get result(): string | undefined {
    return undefined;
  }

  get isCorrect(): boolean {
    return isCorrectGuess(this.prompt, this.guess, this.run?.answer);
  }

  /** The position of the guess on the timeline. Undefined while a rerun is displayed. */
  get guessMarkerMs(): number | undefined {
    if (typeof this.guess !== "number" || this.displayedRun !== this.run) return undefined;
    return this.stopMs + this.guess;
  }

  /** The moments that playback has reached, for the timeline. */
  get markers(): readonly Marker[] | undefined {
    const { playback } = this;
    return playback?.reached.map(({ beganMs, title }, index) => ({
      number: index + 1,
      atMs: beganMs,
      title,
      isCurrent: index === playback.latest,
      onSelect: () => playback.jumpTo(index),
    }));
  }

  /** The parts that any moment names. Undefined for a question that is not from a lesson. */
  get parts(): readonly string[] | undefined {
    return this.run?.explanation?.moments.flatMap(({ shows = {} }) => Object.keys(shows));
  }

  /**
   * The parts that the diagram must draw. They are those of the destination while playback travels,
   * so that the layout does not change on arrival.
   */
  get shows(): ShownParts | undefined {
    const { playback } = this;
    return playback?.moments[playback.destination ?? playback.latest]?.shows;
  }

  /** The moment whose sentence is the headline. Undefined between moments and during the task. */
  get moment(): Moment | undefined {
    const index = this.isNarrating ? this.playback?.current : undefined;
    return index === undefined ? undefined : this.playback?.moments[index];
  }

  /** Whether the moments or the verdict that follows them are on display. */
  get isNarrating(): boolean {
    return this.playback !== undefined && (this.phase === "watch" || this.phase === "reveal");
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
    // A session's lane starts early enough to include its last answered keep-alive.
    const namesSession = this.parts?.some((part) => part.endsWith(".session")) ?? false;
    const keepAliveMs = namesSession ? (this.displayedRun?.ttlMs ?? 0) / 3 : 0;
    const leadMs = Math.max(0.08 * (toMs - incidentStartMs), keepAliveMs);
    const fromMs = Math.max(0, incidentStartMs - leadMs);
    // Unless a guessed time has to stay in view, the range grows with playback.
    if (!this.isNarrating || this.prompt.time !== undefined) return { fromMs, toMs };
    const lengthMs = Math.max(1.08 * (this.player.presentMs - fromMs), 0.4 * (toMs - fromMs));
    return { fromMs, toMs: Math.min(toMs, fromMs + lengthMs) };
  }

  /** Shows the run at the question, and starts playback if the reader has already answered. */
  begin(run: QuestionRun): void {
    this.run = run;
    const moments = this.phase === "watch" ? (run.explanation?.moments ?? []) : [];
    // The story may begin before the question.
    this.show(run, Math.min(run.stopMs, moments[0]?.atMs ?? run.stopMs));
    if (moments.length > 0) {
      this.playback = new MomentPlayback(moments, this.player);
      this.continue();
    } else if (this.phase === "watch") this.playRest();
  }

  setGuess(guess: GuessValue | undefined): void {
    this.guess = typeof guess === "number" ? Math.min(maxGuessMs, Math.max(0, guess)) : guess;
    this.notify();
  }

  /** Sets the guess from a time on the timeline, rounded to whole seconds. */
  mark(atMs: number): void {
    this.setGuess(1000 * Math.round((atMs - this.stopMs) / 1000));
  }

  /** Starts playback from the beginning. An undefined guess means that the reader skipped it. */
  watch(guess: GuessValue | undefined): void {
    this.guess = guess;
    this.goTo("watch");
    if (this.run !== undefined) this.begin(this.run);
  }

  /** Travels to the next moment, or cuts the travel short. The verdict follows the last moment. */
  continue(): void {
    const { playback } = this;
    if (playback === undefined || playback.next >= playback.moments.length) this.showAnswer();
    else if (playback.destination !== undefined || prefersReducedMotion())
      playback.jumpTo(playback.next);
    else playback.travelTo(playback.next);
  }

  /** Jumps to the previous or the next moment. */
  step(direction: 1 | -1): void {
    const { playback } = this;
    if (playback === undefined) return;
    const index = direction === 1 ? playback.next : playback.previous;
    if (index < playback.moments.length) playback.jumpTo(index);
    else this.showAnswer();
  }

  /** Shows the verdict, with the run paused at the time that it is about. */
  showAnswer(): void {
    const { run, player } = this;
    if (run === undefined) return;
    this.goTo("reveal");
    player.setPlaying(false);
    player.reveal();
    if (this.playback !== undefined) this.playback.finish(run.explanation?.verdictMs ?? run.nowMs);
    else if (typeof run.answer === "number") player.seek(this.stopMs + run.answer);
  }

  /** Handles Space and the Play button: starts the run, continues it, or plays and pauses. */
  toggle(): void {
    const { player, phase } = this;
    if (phase === "guess") this.watch(this.guess);
    else if (phase === "watch" && this.playback !== undefined) this.continue();
    else {
      if (player.cursorMs >= player.knownMs) player.seek(this.stopMs);
      player.speed = Math.max(1, (player.knownMs - this.stopMs) / watchMs);
      player.setPlaying(!player.isPlaying);
    }
  }

  /** Called on every frame. */
  tick(): void {
    const { player } = this;
    this.playback?.tick();
    if (this.run === undefined || player.cursorMs < player.knownMs) return;
    if (player.isPlaying) player.setPlaying(false);
    this.finish();
  }

  goTo(phase: LessonPhase): void {
    this.phase = phase;
    this.notify();
  }

  /** Called while the cursor is at the end of the run. */
  protected finish(): void {
    if (this.phase === "watch" && this.playback === undefined) this.showAnswer();
  }

  protected show(run: QuestionRun, atMs = run.stopMs): void {
    this.playback = undefined;
    this.displayedRun = run;
    // Withhold later events, because the player looks ahead for hanging invoices and would reveal
    // the answer.
    const pastEvents = run.events.filter((event) =>
      event.kind === "invoiceFailed" ? event.atMs < run.stopMs : event.atMs <= run.stopMs,
    );
    this.player.open(run, atMs, this.phase === "guess" ? pastEvents : run.events);
    this.player.anchorAt(run.stopMs);
  }

  protected playRest(durationMs = watchMs): void {
    this.player.speed = Math.max(1, (this.player.knownMs - this.stopMs) / durationMs);
    if (prefersReducedMotion()) this.player.reveal();
    else this.player.setPlaying(true);
  }
}
