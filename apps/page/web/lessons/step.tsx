import { type ComponentChildren, createPortal } from "preact";
import { useContext, useLayoutEffect, useRef } from "preact/hooks";
import type { MomentPlayback } from "../player/moment-playback.ts";
import { useShortcuts } from "../screens/use-shortcuts.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Form } from "../ui/fields.tsx";
import { StepContext } from "./step-context.ts";

/** A button at the end of a step. */
export interface StepButton {
  readonly caption: string;
  /** A smaller second line of the main button. */
  readonly detail?: string;
  /** The click handler. Undefined disables the button. */
  readonly onClick: (() => void) | undefined;
  /** Shows a progress bar, from 0 to 1. */
  readonly progress?: number;
  /** The shortcut that the main button shows. Default: `N`, which always works. */
  readonly key?: string;
}

interface StepProps {
  /** Receives the focus when the step begins, so that screen readers announce it. */
  readonly heading: ComponentChildren;
  /** Turns the heading into the headline above the diagram, which follows these moments. */
  readonly narration?: MomentPlayback | undefined;
  /** Shown below that headline. */
  readonly lead?: ComponentChildren;
  /** The primary button, whose shortcut is N. */
  readonly next: StepButton;
  /** The secondary buttons. The first takes over the shortcut while the primary one is disabled. */
  readonly others: readonly StepButton[];
  readonly children: ComponentChildren;
}

/** One step of a question or a lesson, in the current layout. */
export function Step(props: StepProps) {
  const { narration, next, others, children } = props;
  const { layout, phase, narrationSlot, diagram } = useContext(StepContext);
  const shortcutButton = next.onClick ? next : others[0];
  useShortcuts({ N: shortcutButton?.onClick });
  const isOnStage = narration !== undefined && layout !== "phone";
  const isButtonOnStage = isOnStage && layout === "panel";
  // The guess and the steps of a task place the diagram themselves, with `StepDiagram`.
  const placesDiagram = phase === "guess" || phase === "repair" || phase === "solved";
  const heading = <StepHeading {...props} as={isOnStage || layout === "phone" ? "h1" : "h2"} />;
  const mainButton = (
    <button type="submit" form="step" class="main" data-part="next-step" disabled={!next.onClick}>
      <span>
        {next.caption}
        {next.detail && <small> {next.detail}</small>}
      </span>
      {next.onClick && <kbd>{next.key ?? "N"}</kbd>}
      {next.progress !== undefined && <progress value={next.progress} aria-hidden="true" />}
    </button>
  );
  return (
    <Form id="step" class="step" data-phase={phase} onSubmit={() => next.onClick?.()}>
      {isOnStage &&
        narrationSlot &&
        createPortal(
          <>
            {heading}
            {isButtonOnStage && mainButton}
          </>,
          narrationSlot,
        )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it. */}
      <div class="step-text" tabIndex={0}>
        {!isOnStage && heading}
        {!placesDiagram && diagram}
        {children}
      </div>
      <div class="step-buttons">
        {!isButtonOnStage && mainButton}
        {others.map((button, position) => (
          <Button key={position} class="plain" disabled={!button.onClick} onClick={button.onClick}>
            {button.caption}
            {button === shortcutButton && button.onClick && <kbd>N</kbd>}
          </Button>
        ))}
      </div>
    </Form>
  );
}

/** The diagram, on a phone. The other layouts have it on their stage. */
export function StepDiagram() {
  return useContext(StepContext).diagram;
}

function StepHeading({ as: Tag, heading, narration, lead }: StepProps & { as: "h1" | "h2" }) {
  const { phase } = useContext(StepContext);
  const element = useRef<HTMLHeadingElement>(null);
  const current = narration?.current;
  useLayoutEffect(() => element.current?.focus(), []);
  useLayoutEffect(() => {
    // Between moments the focus stays where it is, unless it was on a term of the last sentence.
    if (document.activeElement === document.body) element.current?.focus();
    if (current !== undefined) element.current?.closest(".step-text")?.scrollTo(0, 0);
  }, [current]);
  const title = (
    <Tag ref={element} tabIndex={-1} data-part="step-heading">
      {heading}
    </Tag>
  );
  if (narration === undefined) return title;
  const sentences = narration.moments.map(({ text, title }) =>
    (text || title).replaceAll(/\*\*|`/g, ""),
  );
  const isBetweenMoments = phase === "watch" && current === undefined;
  return (
    <div class={classes("narration", isBetweenMoments && "stale")}>
      <div>
        {title}
        {lead}
      </div>
      <p class="unseen" aria-live="polite" data-part="spoken-moment">
        {current !== undefined &&
          `Moment ${current + 1} of ${sentences.length}: ${sentences[current]}`}
      </p>
      {/* Invisible copies reserve the height of the longest sentence, so the diagram stays in place. */}
      {sentences.map((sentence) => (
        <span key={sentence} data-reserve={sentence} />
      ))}
    </div>
  );
}
