import type { Scene } from "../../src/scene/scene.ts";
import { buildHeadline, type Headline } from "../../src/view/headline.ts";
import { announce } from "../dom/announce.ts";
import { part, setText } from "../dom/elements.ts";
import type { Player } from "./player.ts";

/** Shows the headline for the cursor's time, on the page and in the tab's title. */
export function drawHeadline(player: Player, scene?: Scene): void {
  const { isPast, isOffline } = player;
  const latestLine = player.story.findLast(({ event }) => event.atMs <= player.cursorMs);
  showHeadline(
    headlineAtCursor(player, scene),
    latestLine?.event.kind === "paymentEnded" ? latestLine.caption : undefined,
  );
  part("cluster").classList.toggle("offline", isOffline && !isPast);
  part("past").hidden = !isPast;
}

/** Shows a headline, and announces its title or `spoken` to screen readers. */
export function showHeadline({ title, detail, isProblem }: Headline, spoken = title): void {
  announce(spoken);
  setText("title", title);
  setText("more", detail);
  part("headline").parentElement?.classList.toggle("bad", isProblem);
  document.title = `${title.replace(/\.$/, "")} · leaderlab`;
}

function headlineAtCursor(player: Player, scene: Scene | undefined): Headline {
  if (player.isOffline && !player.isPast) {
    return {
      title: "Can't reach the lab.",
      detail: "This is its last known state.",
      isProblem: true,
    };
  }
  if (player.isPlaceholder) return { title: "Starting the cluster…", detail: "", isProblem: false };
  return (
    scene?.headline ??
    player.cast?.headline?.(player.cursorMs) ??
    buildHeadline(player.state, player.cursorMs, (node) => player.getKeyLostMs(node))
  );
}
