import type { ChannelLine } from "../../../src/develop/graph/channel-lines.ts";
import { describeChannel } from "../../../src/develop/network-view.ts";
import { asButton } from "../../ui/button.tsx";
import { classes } from "../../ui/classes.ts";

interface GraphChannelProps {
  readonly line: ChannelLine;
  readonly isPressed: boolean;
  readonly onSelect: () => void;
}

/** A channel: a line that is split where its balance is, with a mark if it holds a payment. */
export function GraphChannel({ line, isPressed, onSelect }: GraphChannelProps) {
  const { channel, start, direction, length, split, room, isHighlighted } = line;
  const degrees = (Math.atan2(direction.y, direction.x) * 180) / Math.PI;
  const holdsPayment = channel.inFlight > 0 && channel.state !== "unknown";
  return (
    <g
      class={classes("edge", isHighlighted && "highlighted")}
      data-state={channel.state}
      transform={`translate(${start.x} ${start.y}) rotate(${degrees})`}
    >
      <rect
        {...asButton(onSelect, isPressed)}
        class="halo"
        y={-room / 2}
        width={length}
        height={room}
        rx={5}
        aria-label={describeChannel(channel)}
      >
        <title>{describeChannel(channel)}</title>
      </rect>
      <g class="picture" stroke-width={Math.min(isHighlighted ? 8 : 2.5, 0.7 * room)}>
        <path class="near" d={`M0 0H${Math.max(0, split - 1)}`} />
        <path class="far" d={`M${Math.min(length, split + 1)} 0H${length}`} />
        {holdsPayment && <rect class="held" x={split - 3} y={-7} width={6} height={14} />}
      </g>
    </g>
  );
}
