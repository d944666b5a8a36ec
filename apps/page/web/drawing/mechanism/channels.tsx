import { type ClusterState, formatSatoshis } from "@leaderlab/cluster-core/state";
import {
  type ChannelSide,
  clusterName,
  displayName,
  locatePayment,
  selectVisibleChannels,
} from "../../../src/view/money-view.ts";
import type { Player } from "../../player/player.ts";
import { asButton } from "../../ui/button.tsx";
import { classes } from "../../ui/classes.ts";

/** The channel that the diagram and the panel have selected, by its channel point. */
export interface ChannelChoice {
  readonly selected: string | undefined;
  readonly select: (channelPoint: string) => void;
}

interface ChannelsProps {
  readonly player: Player;
  readonly state: ClusterState;
  readonly choice: ChannelChoice | undefined;
}

/** How long a payment's animation takes per hop, in real time. */
const realHopMs = 500;
const maxMarkers = 20;

/** The channels with their balances and payments. A lab without channels lists pending payments. */
export function Channels(props: ChannelsProps) {
  const { channels, payments } = props.state;
  const sides = selectVisibleChannels(channels, props.choice?.selected);
  const [first] = payments;
  if (sides.length === 0)
    return (
      first && (
        <p class="channel-bars" data-payment={first.payment}>
          {first.from} pays {formatSatoshis(first.satoshis)} sat
          {payments.length > 1 && `, and ${payments.length - 1} more are pending`}
        </p>
      )
    );
  return (
    <div class="channel-bars">
      {sides.map((side) => (
        <ChannelBar key={side.channel.channelPoint} {...props} side={side} />
      ))}
      {channels.length > sides.length && <p>{channels.length - sides.length} more in the list</p>}
    </div>
  );
}

function ChannelBar({ side, state, player, choice }: ChannelsProps & { side: ChannelSide }) {
  const { channel, near, far, nearBalance, farBalance } = side;
  const { cursorMs: atMs, speed, lanes } = player;
  const hopMs = realHopMs * speed;
  const markers = lanes.payments
    .filter(
      ({ fromMs, toMs = atMs, route }) => fromMs <= atMs && toMs + route.length * hopMs >= atMs,
    )
    .slice(-maxMarkers)
    .flatMap((payment) => {
      const { from, to, fraction = 0 } = locatePayment(payment, state.channels, atMs, hopMs) ?? {};
      if (from === near && to === far) return { ...payment, fraction, arrow: "→" };
      return from === far && to === near ? { ...payment, fraction: 1 - fraction, arrow: "←" } : [];
    });
  const [marker] = markers;
  return (
    <div
      {...(choice && asButton(() => choice.select(channel.channelPoint)))}
      class={classes("channel", channel.status, near === clusterName && "own")}
      data-channel={`${near}:${far}`}
    >
      <span>
        <b>{displayName(near, state)}</b> {formatSatoshis(nearBalance)} sat
      </span>
      <small>
        {marker
          ? `${marker.arrow} ${formatSatoshis(marker.satoshis)} sat`
          : `${channel.status} channel`}
      </small>
      <span>
        <b>{far}</b> {formatSatoshis(farBalance)} sat
      </span>
      <svg aria-hidden="true">
        <rect
          width={`${(100 * nearBalance) / Math.max(1, nearBalance + farBalance)}%`}
          height="100%"
        />
        {markers.map(({ payment, fraction }) => (
          <circle key={payment} data-payment={payment} cx={`${100 * fraction}%`} cy="50%" r={7} />
        ))}
      </svg>
    </div>
  );
}
