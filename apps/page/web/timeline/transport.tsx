import type { ComponentChildren } from "preact";
import { formatTime } from "../../src/view/format-time.ts";
import type { Player } from "../player/player.ts";
import { Button } from "../ui/button.tsx";
import { SelectField } from "../ui/fields.tsx";
import type { Playback } from "./use-playback.ts";

const speeds = ["1", "10", "60", "600"].map((speed) => [speed, `${speed} ×`] as const);

interface TransportProps {
  readonly playback: Playback;
  /** Whether the user chooses the speed. */
  readonly hasSpeed?: boolean;
  /** What the previous and next buttons visit. */
  readonly stop?: "event" | "moment";
  /** What the displayed time is measured from. Default: the last action. */
  readonly since?: string | undefined;
  /** Replaces the displayed time with a position among a lesson's moments, in two parts. */
  readonly position?: readonly [string, string] | undefined;
  readonly children?: ComponentChildren;
}

/** Returns the displayed time, and what it is measured from. */
function describeCursor({ anchor, cursorMs }: Player, since?: string): readonly [string, string] {
  const time = formatTime(cursorMs, anchor?.event.atMs);
  if (since !== undefined || !anchor?.isAction) return [time, since ?? ""];
  return cursorMs < anchor.event.atMs
    ? [time.replace("−", ""), `before “${anchor.caption}”`]
    : [time, `after “${anchor.caption}”`];
}

/** The playback controls above the timeline. */
export function Transport(props: TransportProps) {
  const { player, toggle, step, zoom, showAll } = props.playback;
  const { stop = "event" } = props;
  const [time, detail] = props.position ?? describeCursor(player, props.since);
  return (
    <div class="transport">
      <Button data-part="previous" aria-label={`Previous ${stop}`} onClick={() => step(-1)}>
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M3 3v10M13 3L6 8l7 5z" />
        </svg>
      </Button>
      <Button class="main" data-part="play" onClick={toggle}>
        {player.isPlaying ? "❚❚ Pause" : "▶ Play"}
      </Button>
      <Button data-part="next" aria-label={`Next ${stop}`} onClick={() => step(1)}>
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M13 3v10M3 3l7 5-7 5z" />
        </svg>
      </Button>
      <p class="clock">
        <strong data-part="moment">{time}</strong> <span data-part="since">{detail}</span>
      </p>
      {props.hasSpeed && (
        <div class="speed">
          <SelectField
            label="Speed"
            choices={speeds}
            value={String(player.speed)}
            onChange={(speed) => player.setSpeed(Number(speed))}
          />
        </div>
      )}
      <Button data-part="zoom-out" aria-label="Zoom out" onClick={() => zoom(2)}>
        −
      </Button>
      <Button data-part="zoom-in" aria-label="Zoom in" onClick={() => zoom(0.5)}>
        +
      </Button>
      <Button data-part="show-all" onClick={showAll}>
        Fit
      </Button>
      {props.children}
    </div>
  );
}
