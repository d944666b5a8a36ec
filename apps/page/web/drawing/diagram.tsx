import { countFirst } from "@leaderlab/cluster-core/state";
import type { ShownParts } from "../../src/lessons/shown-parts.ts";
import type { DrawingInput } from "../../src/mechanism/drawing/drawing-input.ts";
import { selectParts } from "../../src/mechanism/drawing/select-parts.ts";
import { viewDrawing } from "../../src/mechanism/drawing/view-drawing.ts";
import type { FailoverStep } from "../../src/playground/failover-story.ts";
import type { Action } from "../../src/run-link.ts";
import { ClientCast } from "../../src/scene/client-cast.ts";
import type { Player } from "../player/player.ts";
import type { DiagramControls } from "./diagram-controls.ts";
import { type ChannelChoice, Channels } from "./mechanism/channels.tsx";
import { ClusterDrawing } from "./mechanism/cluster-drawing.tsx";
import { MemberRows } from "./mechanism/member-rows.tsx";
import { MomentContext } from "./mechanism/shown-part.tsx";
import { SceneDiagram } from "./scene-diagram.tsx";

/** The drawing searches its events on every frame, so a long run passes only the latest. */
const maxEvents = 1000;

interface DiagramProps
  extends Omit<DiagramControls, "onLink">,
    Partial<Pick<DrawingInput, "isGuessing" | "labels" | "probeCommand" | "live">> {
  readonly player: Player;
  readonly ttlMs: number;
  /** The parts that any moment of a lesson names. Default: the overview of a cluster. */
  readonly parts?: readonly string[] | undefined;
  /** The parts that a lesson's current moment names. A narrow drawing shows few others. */
  readonly shows?: ShownParts | undefined;
  /** Whether playback waits at that moment. */
  readonly isAtMoment?: boolean;
  /** The steps of a failover, which are numbered in the drawing. */
  readonly steps?: readonly FailoverStep[] | undefined;
  readonly channel?: ChannelChoice;
  /** Called with the user's actions on links. */
  readonly onAction?: ((action: Action) => void) | undefined;
}

/** A run at the player's cursor: lnd's cluster, etcd with its clients, or other programs. */
export function Diagram(props: DiagramProps) {
  const { player, ttlMs, selected, onSelect, onAction, steps, labels, probeCommand } = props;
  const { parts, shows = {}, isGuessing = false, isAtMoment = false } = props;
  const { state, cast, leaseExpiries, cursorMs: atMs } = player;
  const controls: DiagramControls = {
    selected,
    onSelect,
    onWrite: props.onWrite,
    onLink:
      onAction && ((on, isPartitioned) => onAction({ verb: isPartitioned ? "heal" : "cut", on })),
  };
  const scene = cast?.scene?.(state, atMs);
  if (scene !== undefined) return <SceneDiagram scene={scene} state={state} controls={controls} />;
  const input: DrawingInput = {
    state,
    atMs,
    shown: selectParts(parts, labels?.showsProbe),
    labels,
    isGuessing,
    probeCommand,
    live: props.live,
    events: selectEvents(player, state.seq),
    mechanism: player.mechanism?.at(atMs),
    leases: { ttlMs, expiries: leaseExpiries },
    zeroMs: player.anchor?.event.atMs ?? 0,
    pinned: [selected, steps?.[0]?.node],
  };
  if (cast === undefined && state.nodes.length === 0) return <div class="cluster" />;
  return (
    <MomentContext value={{ shows, isEmphasized: isAtMoment && Object.keys(shows).length > 0 }}>
      {cast instanceof ClientCast ? (
        <MemberRows drawing={cast.view(input)} />
      ) : (
        <ClusterDrawing
          {...controls}
          drawing={viewDrawing(input)}
          steps={steps}
          isPlaying={player.isPlaying}
        >
          {input.shown.has("details") && (
            <Channels player={player} state={state} choice={props.channel} />
          )}
        </ClusterDrawing>
      )}
    </MomentContext>
  );
}

/** Returns the latest events up to `lastSeq`, preceded by older `leaseExpired` events, which say why a key is gone. */
function selectEvents({ events, story }: Player, lastSeq: number) {
  const end = countFirst(events, ({ seq }) => seq <= lastSeq);
  const latest = events.slice(Math.max(0, end - maxEvents), end);
  if (end <= maxEvents) return latest;
  const firstSeq = latest[0]?.seq ?? 0;
  const losses = story.filter(({ event }) => event.kind === "leaseExpired" && event.seq < firstSeq);
  return [...losses.map(({ event }) => event), ...latest];
}
