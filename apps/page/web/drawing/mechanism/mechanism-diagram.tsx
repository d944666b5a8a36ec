import type { DiagramLabels } from "../../../src/lessons/lesson.ts";
import type { ShownParts } from "../../../src/lessons/shown-parts.ts";
import { describeDrawing, viewDrawing } from "../../../src/mechanism/drawing/view-drawing.ts";
import { ClientCast } from "../../../src/scene/client-cast.ts";
import { describeClientsDrawing } from "../../../src/scene/clients/view-clients-drawing.ts";
import type { Player } from "../../player/player.ts";
import { MemberRows } from "./member-rows.tsx";
import { NodeRows } from "./node-rows.tsx";
import { MomentContext } from "./shown-part.tsx";

interface MechanismDiagramProps {
  readonly player: Player;
  /** The parts that any moment of the lesson names. */
  readonly parts: readonly string[];
  /** The parts that the current moment names. A narrow drawing shows few others. */
  readonly shows: ShownParts | undefined;
  /** Whether playback waits at that moment. */
  readonly isAtMoment: boolean;
  readonly isGuessing: boolean;
  readonly labels: DiagramLabels | undefined;
}

/**
 * A lesson at the player's cursor, with a row for each lnd node or else each member of etcd. The same
 * elements serve every size, and mechanism.css arranges them. Screen readers get sentences instead.
 */
export function MechanismDiagram({ player, isAtMoment, ...options }: MechanismDiagramProps) {
  const { state, cast, cursorMs: atMs } = player;
  const { shows = {} } = options;
  const input = {
    ...options,
    state,
    atMs,
    events: player.events.filter(({ seq }) => seq <= state.seq),
    mechanism: player.mechanism?.at(atMs),
    zeroMs: player.anchor?.event.atMs ?? 0,
  };
  const drawing = cast instanceof ClientCast ? cast.view(input) : viewDrawing(input);
  const hasNodes = "nodesTitle" in drawing;
  const sentences = hasNodes ? describeDrawing(drawing) : describeClientsDrawing(drawing);
  return (
    <section class="mechanism" aria-label="The cluster">
      <ul class="unseen">
        {sentences.map((text, row) => (
          <li key={row}>{text}</li>
        ))}
      </ul>
      <MomentContext value={{ shows, isEmphasized: isAtMoment && Object.keys(shows).length > 0 }}>
        {hasNodes ? (
          <NodeRows drawing={drawing} parts={options.parts} isPlaying={player.isPlaying} />
        ) : (
          <MemberRows drawing={drawing} />
        )}
      </MomentContext>
    </section>
  );
}
