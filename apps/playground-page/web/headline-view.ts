import { type Headline, headlineOf } from "../src/view/headline.ts";
import { announce } from "./announce.ts";
import { part, setText } from "./elements.ts";
import type { Player } from "./player.ts";

/** Writes who leads at the cursor above everything, and into the title of the tab. */
export function drawHeadline(player: Player): void {
  const { isPast, isOffline } = player;
  const latest = player.story.findLast(({ event }) => event.atMs <= player.cursorMs);
  showHeadline(
    headlineAtCursor(player),
    latest?.event.kind === "paymentEnded" ? latest.words : undefined,
  );
  part("cluster").classList.toggle("offline", isOffline && !isPast);
  part("past").hidden = !isPast;
}

/** Shows any headline, and reads its title or another sentence aloud. */
export function showHeadline({ title, more, isBad }: Headline, spoken = title): void {
  announce(spoken);
  setText("title", title);
  setText("more", more);
  part("headline").parentElement?.classList.toggle("bad", isBad);
  document.title = `${title.replace(/\.$/, "")} · leaderlab`;
}

function headlineAtCursor(player: Player): Headline {
  if (player.isOffline && !player.isPast) {
    return {
      title: "The lab does not answer.",
      more: "Below is the last thing it reported.",
      isBad: true,
    };
  }
  if (player.isAwaited) return { title: "The cluster starts.", more: "", isBad: false };
  return headlineOf(player.state, player.cursorMs, (node) => player.lostAt(node));
}
