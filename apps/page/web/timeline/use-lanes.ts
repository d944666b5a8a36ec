import { useMemo } from "preact/hooks";
import type { LessonLane } from "../../src/mechanism/drawing/lesson-lanes.ts";
import { selectVisibleNodes, viewNodes } from "../../src/view/node-view.ts";
import type { Player } from "../player/player.ts";
import { usePage } from "../screens/page-context.ts";
import { useWindowSize } from "../ui/use-size.ts";
import { getLessonLanes } from "./mechanism-lanes.tsx";
import { laneHeight } from "./timeline-scale.ts";

/**
 * Chooses the lanes that fit below the diagram: those of the nodes that it draws, or of the parts that a
 * lesson with lnd nodes names. The result changes only when the lanes do, and not with the cursor.
 */
export function useLanes(
  player: Player,
  selected: string | undefined,
  parts: readonly string[],
  isGuessing: boolean,
): readonly LessonLane[] {
  const viewport = useWindowSize();
  const { isPresenting } = usePage();
  const { cast, version, presentMs, presentState: state } = player;
  return useMemo(() => {
    if (cast === undefined && parts.length > 0) {
      const room = viewport.height < 760 ? 0 : viewport.height < 860 ? 1 : 2;
      return getLessonLanes(player, { parts, isGuessing, maxCountdowns: isPresenting ? 0 : room });
    }
    const nodes = selectVisibleNodes(viewNodes(state), selected).map(({ name }) => name);
    // The members need the room of the minor lanes. A narrower page scrolls instead.
    const minHeight = (state.channels.length > 0 ? 1000 : 860) + (nodes.length - 3) * laneHeight;
    const crowdsMembers =
      state.members.length > 0 && viewport.height < minHeight && viewport.width >= 1100;
    const isShortWindow = viewport.width >= 1100 && viewport.height < 760;
    const isShort = cast === undefined && (isPresenting || isShortWindow || crowdsMembers);
    return player.visibleLanes.filter(({ name, kind }) =>
      kind === "node"
        ? nodes.includes(name)
        : !isShort || ["calls", "invoices", "client", "payments"].includes(kind),
    );
  }, [
    player,
    version,
    presentMs,
    state,
    selected,
    parts.join(),
    isGuessing,
    viewport,
    isPresenting,
  ]);
}
