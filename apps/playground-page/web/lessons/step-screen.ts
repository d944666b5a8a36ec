import { keyCap, make, part, render } from "../dom/elements.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { Screen } from "../screens/screen.ts";
import { defineTerms } from "./define-terms.ts";
import type { QuestionSession } from "./question-session.ts";
import { drawSmallCluster } from "./small-cluster.ts";
import { type LessonStep, stepLayout } from "./step.ts";

/** The base class for screens with steps: a lesson or a single question. */
export abstract class StepScreen<Session extends QuestionSession> implements Screen {
  abstract readonly name: string;
  protected readonly view: PlayerView;
  /** Undefined while the question loads. */
  protected session: Session | undefined;
  #drawnPhase = "";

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
    if (!isPhone) this.#drawView(session);
    const container = part(isPhone ? "solo" : "panel");
    render(part(isPhone ? "panel" : "solo"));
    render(
      container,
      this.header(session),
      isPhone &&
        drawSmallCluster(session.player, session.phase === "guess", session.displayedRun?.labels),
      drawStep(this.step(session), session.phase),
    );
    if (session.phase !== this.#drawnPhase) part("step-heading").focus();
    this.#drawnPhase = session.phase;
  }

  #drawView(session: Session): void {
    const { guessMarkerMs, prompt, displayedRun, time } = session;
    this.view.draw({
      ttlMs: displayedRun?.ttlMs ?? 60_000,
      time,
      isGuessing: session.phase === "guess",
      guessMs: guessMarkerMs,
      markers: session.phase === "guess" ? undefined : session.markers,
      labels: displayedRun?.labels,
      shows: session.shows,
      since: session.markers && "from the question",
      onPoint: session.isPickingTime ? (atMs) => session.mark(atMs) : undefined,
      onSelect: (node) => {
        if (session.phase === "guess" && prompt.choices.includes(node)) session.watch(node);
      },
    });
  }
}

/** Prevents line breaks inside terms such as "lnd-2" and "90 s". */
function preventBreaksInTerms(text: Element): Element {
  for (const parent of text.querySelectorAll("h1, h2, p, [data-part=result]")) {
    for (const node of [...parent.childNodes].filter((child) => child instanceof Text)) {
      const segments = node.data.split(/(\b[a-z]+-\d+|[\d.]+ s\b)/);
      node.replaceWith(
        ...segments.map((segment, index) =>
          index % 2 === 0 ? segment : make("span", { class: "term" }, segment),
        ),
      );
    }
  }
  return text;
}

function drawStep({ heading, body, next, other, third }: LessonStep, phase: string): Element {
  const onsubmit = (event: Event) => {
    event.preventDefault();
    next.onClick?.();
  };
  const isNextDisabled = next.onClick === undefined;
  const title = make(
    stepLayout() === "phone" ? "h1" : "h2",
    { tabindex: -1, "data-part": "step-heading" },
    ...heading,
  );
  return make(
    "form",
    { class: "step", "data-key": phase, onsubmit },
    // Make it focusable, so that it can be scrolled with the keyboard.
    preventBreaksInTerms(
      defineTerms(make("div", { class: "step-text", tabindex: 0 }, title, ...body)),
    ),
    make(
      "div",
      { class: "step-buttons" },
      make(
        "button",
        { class: "main", "data-part": "next-step", disabled: isNextDisabled },
        next.caption,
        !isNextDisabled && keyCap("N"),
        next.progress !== undefined &&
          make("progress", { value: next.progress, "aria-hidden": "true" }),
      ),
      other &&
        make(
          "button",
          {
            type: "button",
            class: "plain",
            disabled: other.onClick === undefined,
            onclick: other.onClick,
          },
          other.caption,
          isNextDisabled && other.onClick && keyCap("N"),
        ),
      third &&
        make("button", { type: "button", class: "plain", onclick: third.onClick }, third.caption),
    ),
  );
}
