import { buildHeadline, type Headline } from "../../src/view/headline.ts";
import { announce } from "../dom/announce.ts";
import { part, setText } from "../dom/elements.ts";
import type { Player } from "./player.ts";

/** Shows the headline for the cursor's time, on the page and in the tab's title. */
export function drawHeadline(player: Player): void {
  const { isPast, isOffline } = player;
  const latestLine = player.story.findLast(({ event }) => event.atMs <= player.cursorMs);
  showHeadline(
    headlineAtCursor(player),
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

function headlineAtCursor(player: Player): Headline {
  if (player.isOffline && !player.isPast) {
    return {
      title: "The lab does not answer.",
      detail: "Below is the last thing it reported.",
      isProblem: true,
    };
  }
  if (player.isPlaceholder) return { title: "The cluster starts.", detail: "", isProblem: false };
  return buildHeadline(player.state, player.cursorMs, (node) => player.getKeyLostMs(node));
}
