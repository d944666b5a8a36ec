import { buildHeadline, type Headline } from "../../src/view/headline.ts";
import type { Player } from "./player.ts";

/** Describes the run at the player's cursor. */
export function headlineAtCursor(player: Player): Headline {
  const { cast, state, cursorMs } = player;
  if (player.isOffline && !player.isPast)
    return {
      title: "Can't reach the lab.",
      detail: "This is its last known state.",
      isProblem: true,
    };
  if (player.isPlaceholder) return { title: "Starting the cluster…", detail: "", isProblem: false };
  return (
    cast?.scene?.(state, cursorMs)?.headline ??
    cast?.headline?.(cursorMs) ??
    buildHeadline(state, cursorMs, player.history)
  );
}
