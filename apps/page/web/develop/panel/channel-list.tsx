import { formatSatoshis } from "@leaderlab/cluster-core/state";
import { pluralize } from "@leaderlab/text";
import { type NetworkSelection, orderSides } from "../../../src/develop/network-selection.ts";
import type { NodeView } from "../../../src/develop/network-view.ts";
import { Button } from "../../ui/button.tsx";
import { classes } from "../../ui/classes.ts";

interface ChannelListProps {
  readonly node: NodeView;
  readonly onSelect: (selection: NetworkSelection) => void;
}

/** A node's channels with their exact balances. The node's own share is on the left. */
export function ChannelList({ node, onSelect }: ChannelListProps) {
  const { name, channels, isOwn } = node;
  if (channels.length === 0) return null;
  const canClose = channels.some(({ status }) => status !== "closing");
  return (
    <div class={classes("channel-list", isOwn && "own")}>
      <div class="heading">
        <h3>{pluralize(channels.length, "channel")}</h3>
        <span class="quiet">
          Select {channels.length === 1 ? "it" : "one"} {canClose ? "to close it" : "for details"}
        </span>
      </div>
      {channels.map((channel) => {
        const { channelPoint, capacity, inFlight, state, note } = channel;
        const [near, far] = orderSides(channel, name);
        return (
          <Button
            key={channelPoint}
            data-state={state}
            onClick={() => onSelect({ node: name, channel: channelPoint })}
          >
            <span>
              <b class="peer">With {far.name}</b> {formatSatoshis(capacity)} sat
            </span>
            <span class="shares">
              {near.balance > 0 && <i class="near" style={{ flexGrow: near.balance }} />}
              {inFlight > 0 && <i class="held" style={{ flexGrow: inFlight }} />}
              {far.balance > 0 && <i style={{ flexGrow: far.balance }} />}
            </span>
            <span>
              <strong>{formatSatoshis(near.balance)}</strong> <em>{note?.title}</em>{" "}
              {formatSatoshis(far.balance)}
            </span>
          </Button>
        );
      })}
    </div>
  );
}
