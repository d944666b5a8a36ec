import type { ClusterState } from "@leaderlab/lnd-cluster/state";
import type { ClusterLayout } from "../../src/view/cluster-layout.ts";
import { type ChannelSide, channelRows, clusterName } from "../../src/view/money-view.ts";
import type { Point } from "./icons.tsx";
import { boxHeight } from "./outside-box.tsx";

/** A positioned channel bar. Its near end is on the right. */
export interface PlacedChannel extends ChannelSide {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

export const peerWidth = 82;
const rowPitch = 84;
const maxRows = 3;
/** How far the wallet's background extends to the left of the nodes. */
export const walletMargin = 50;

export type PlacedChannels = ReturnType<typeof placeChannels>;

/** Places peers and channels to the left of the nodes if there is room, and below them otherwise. */
export function placeChannels(
  { channels }: ClusterState,
  layout: ClusterLayout,
  isNarrow: boolean,
  selected: string | undefined,
) {
  const isBesideNodes = !isNarrow && layout.members === undefined;
  const rows = chooseRows(channelRows(channels, isNarrow ? 1 : 2), selected);
  const top = isBesideNodes
    ? Math.max(160, layout.height - 36 - rows.length * rowPitch)
    : layout.height + 30;
  const edge = isBesideNodes ? layout.nodeX - walletMargin : Math.min(760, layout.width - 2);
  const peers: (Point & { readonly name: string })[] = [];
  const bars = rows.flatMap((row, index) => {
    const y = top + index * rowPitch;
    const near = row[0]?.near ?? "";
    const endsAtWallet = isBesideNodes && near === clusterName;
    const end = endsAtWallet ? edge : edge - peerWidth - (isBesideNodes ? 8 : 0);
    if (!endsAtWallet) peers.push({ name: near, x: end, y });
    const pitch = (end - 8) / row.length;
    return row.map((side, hop): PlacedChannel => {
      const right = end - hop * pitch;
      peers.push({ name: side.far, x: right - pitch, y });
      return { ...side, left: right - pitch + peerWidth, right, y: y + boxHeight / 2 };
    });
  });
  return { bars, peers, top, bottom: top + rows.length * rowPitch - 10, isBesideNodes };
}

/** Limits the rows, preferring the selected channel and those with a payment in flight. */
function chooseRows(
  rows: readonly (readonly ChannelSide[])[],
  selectedChannel: string | undefined,
) {
  const weight = (row: readonly ChannelSide[]) =>
    Math.max(
      ...row.map(({ channel }) =>
        channel.channelPoint === selectedChannel ? 2 : Math.sign(channel.inFlight),
      ),
    );
  const visibleRows = rows.toSorted((a, b) => weight(b) - weight(a)).slice(0, maxRows);
  return rows.filter((row) => visibleRows.includes(row));
}
