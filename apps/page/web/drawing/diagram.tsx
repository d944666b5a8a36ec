import { useState } from "preact/hooks";
import type { Action } from "../../src/run-link.ts";
import { minFullWidth } from "../../src/view/cluster-layout.ts";
import type { Player } from "../player/player.ts";
import { type Size, useWindowSize } from "../ui/use-size.ts";
import type { ChannelChoice } from "./channels.tsx";
import { ClusterDiagram, type DiagramGuide } from "./cluster-diagram.tsx";
import type { DiagramOptions } from "./diagram-frame.tsx";
import { SceneDiagram } from "./scene-diagram.tsx";

/** How long a payment's animation takes per hop, in real time. */
const hopMs = 500;

interface DiagramProps extends Pick<DiagramOptions, "selected" | "onSelect"> {
  readonly player: Player;
  readonly ttlMs: number;
  /** Uses short rows whatever the window's height. */
  readonly isCompact?: boolean;
  /** Hides countdowns and states, which would give away the answer to a question. */
  readonly isGuessing?: boolean;
  /** Captions the diagram for a newcomer, and numbers the steps of a failover. */
  readonly guide?: DiagramGuide | undefined;
  readonly channel?: ChannelChoice;
  /** Called with the user's actions on links. */
  readonly onAction?: ((action: Action) => void) | undefined;
}

/** The diagram of a run at the player's cursor: lnd's cluster, or the scene of other programs. */
export function Diagram(props: DiagramProps) {
  const { player, ttlMs, selected, onSelect, onAction, isGuessing = false } = props;
  const { state, cursorMs: atMs, leaseExpiries } = player;
  const viewport = useWindowSize();
  const [size, setSize] = useState<Size>({ width: 1060, height: 460 });
  const scene = player.cast?.scene?.(state, atMs);
  // Without their full width, members and channels go below the nodes, as on a phone.
  const needsFullWidth = scene !== undefined || state.channels.length + state.members.length > 0;
  const options: DiagramOptions = {
    selected,
    size,
    onSelect,
    isNarrow: viewport.width <= 640 || (needsFullWidth && size.width < minFullWidth),
    onLink:
      onAction && ((on, isPartitioned) => onAction({ verb: isPartitioned ? "heal" : "cut", on })),
  };
  if (scene !== undefined)
    return <SceneDiagram scene={scene} state={state} options={options} onResize={setSize} />;
  if (state.nodes.length === 0) return <div class="cluster" />;
  return (
    <ClusterDiagram
      state={state}
      options={options}
      onResize={setSize}
      isCompact={props.isCompact === true || isShortWindow(viewport)}
      guide={props.guide}
      leases={{ leaseExpiries, isGuessing, atMs, ttlMs }}
      money={{
        atMs,
        payments: player.lanes.payments,
        hopMs: hopMs * player.speed,
        channel: props.channel,
      }}
    />
  );
}

/** Whether the diagram and the timeline share a window that is too short for their full size. */
export function isShortWindow({ width, height }: Size): boolean {
  return width >= 1100 && height < 760;
}
