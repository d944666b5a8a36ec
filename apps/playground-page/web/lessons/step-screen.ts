import type { Moment } from "../../src/lessons/moments.ts";
import { make, part, render } from "../dom/elements.ts";
import { drawMechanism } from "../drawing/mechanism.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { Screen } from "../screens/screen.ts";
import { emphasize } from "./emphasize.ts";
import { describePosition } from "./moment-view.ts";
import type { QuestionSession } from "./question-session.ts";
import { type LessonStep, stepLayout } from "./step.ts";
import { drawStep } from "./step-view.ts";

/** The base class for screens with steps: a lesson or a single question. */
export abstract class StepScreen<Session extends QuestionSession> implements Screen {
  abstract readonly name: string;
  protected readonly view: PlayerView;
  /** Undefined while the question loads. */
  protected session: Session | undefined;
  #drawnPhase = "";
  #drawnMoment: Moment | undefined;

  constructor(view: PlayerView) {
    this.view = view;
  }

  abstract open(abortSignal: AbortSignal): Promise<void>;
  protected abstract step(session: Session): LessonStep;
  /** Draws the header with the breadcrumb and title. */
  protected abstract header(session: Session): Element;

  get layout(): string {
    if (this.session === undefined) return "loading";
    return stepLayout() === "phone" ? "small-lesson" : "lesson";
  }

  tick(): void {
    this.session?.tick();
  }

  toggle(): void {
    this.session?.toggle();
  }

  stepBy(direction: 1 | -1): boolean {
    if (!this.session?.isNarrating) return false;
    this.session.step(direction);
    return true;
  }

  press(key: string): void {
    if (this.session === undefined) return;
    // Update first, because key presses can arrive faster than frames.
    this.tick();
    this.draw();
    const { next, other } = this.step(this.session);
    if (key === "N") (next.onClick ?? other?.onClick)?.();
    else document.querySelector<HTMLElement>(`.step [data-press="${key}"]`)?.click();
  }

  draw(): void {
    const { session } = this;
    if (session === undefined) return;
    const isPhone = stepLayout() === "phone";
    const { form, headline } = drawStep(this.step(session), {
      phase: session.phase,
      termContext: session.player.cast === undefined ? "lnd" : "etcd",
      diagram: isPhone && drawPhoneDiagram(session),
    });
    render(part("narration"), ...headline);
    if (isPhone) render(part("mechanism"));
    else this.#drawView(session);
    render(part(isPhone ? "panel" : "solo"));
    render(part(isPhone ? "solo" : "panel"), this.header(session), form);
    emphasize(session.moment?.shows);
    this.#followStep(session);
  }

  /** Brings a new phase or moment to the reader's attention. */
  #followStep({ phase, moment }: Session): void {
    const isNewPhase = phase !== this.#drawnPhase;
    if (!isNewPhase && moment === this.#drawnMoment) return;
    this.#drawnPhase = phase;
    this.#drawnMoment = moment;
    part("definition").hidePopover();
    const heading = part("step-heading");
    // Between moments the focus stays where it is, unless its element went with the last sentence.
    if (isNewPhase || document.activeElement === document.body) heading.focus();
    if (moment !== undefined) heading.closest(".step-text")?.scrollTo(0, 0);
  }

  #drawView(session: Session): void {
    const { guessMarkerMs, prompt, displayedRun, time, playback, phase } = session;
    this.view.draw({
      ttlMs: displayedRun?.ttlMs ?? 60_000,
      time,
      isGuessing: phase === "guess",
      guessMs: guessMarkerMs,
      markers: session.markers,
      labels: displayedRun?.labels,
      shows: session.shows,
      parts: session.parts,
      since: displayedRun?.explanation && "from the question",
      position: playback && phase === "watch" ? describePosition(playback) : undefined,
      onPoint: session.isPickingTime ? (atMs) => session.mark(atMs) : undefined,
      onSelect: (node) => {
        if (session.phase === "guess" && prompt.choices.includes(node)) session.watch(node);
      },
    });
  }
}

/** Draws the diagram that a phone shows inside the text. */
function drawPhoneDiagram(session: QuestionSession): Element {
  const { player, shows, parts = [], displayedRun, phase } = session;
  const options = { parts, shows, isGuessing: phase === "guess", labels: displayedRun?.labels };
  return make("div", { class: "small-mechanism" }, drawMechanism(player, options));
}
