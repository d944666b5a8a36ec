import { type ChannelBalances, formatSatoshis } from "@leaderlab/cluster-core/state";
import { findShortfall } from "../../src/top-up.ts";
import {
  channelRows,
  clusterName,
  describePayment,
  displayName,
  paymentStatus,
  viewChannel,
} from "../../src/view/money-view.ts";
import { Fact } from "../ui/fact.tsx";
import { SelectField } from "../ui/fields.tsx";
import { Offer } from "./offer.tsx";
import type { RunView } from "./use-run.ts";

/** The selected channel's balances, the last payment before the cursor, and buttons that pay. */
export function MoneyPanel({ view }: { view: RunView }) {
  const { state } = view;
  const { channels } = state;
  const channel =
    channels.find(({ channelPoint }) => channelPoint === view.channel.selected) ?? channels[0];
  if (channel === undefined) return null;
  const choices = channels.map(
    ({ channelPoint, from, to }) =>
      [channelPoint, `${displayName(from, state)} – ${displayName(to, state)}`] as const,
  );
  const { near, far, nearBalance, farBalance } = viewChannel(channel);
  const { capacity, inFlight } = channel;
  const rows = [
    [`${displayName(near, state)} has`, nearBalance],
    [`${far} has`, farBalance],
    ["in flight", inFlight],
    ["commitment fee", capacity - nearBalance - farBalance - inFlight],
    ["capacity", capacity],
  ] as const;
  return (
    <div class="money">
      <SelectField
        label="Channel, in sat"
        choices={choices}
        value={channel.channelPoint}
        onChange={view.channel.select}
      />
      <PayButtons view={view} channel={channel} />
      <LastPayment view={view} />
      <dl data-part="channel-sum">
        {rows.map(([name, amount]) => (
          <div key={name}>
            <Fact name={name}>{formatSatoshis(amount)}</Fact>
          </div>
        ))}
      </dl>
    </div>
  );
}

function LastPayment({ view: { player, state } }: { view: RunView }) {
  const payment = player.lanes.payments.findLast(({ fromMs }) => fromMs <= player.cursorMs);
  if (payment === undefined) return <p class="quiet">No payment yet.</p>;
  const route = payment.route.map((name) => displayName(name, state));
  return (
    <p data-part="last-payment">
      <strong>{`${describePayment(payment)}: ${paymentStatus(payment, player.cursorMs)}. `}</strong>
      {route.length === 0
        ? "No route is known."
        : `${route.join(" → ")}, fee ${formatSatoshis(payment.feeMsat / 1000)} sat.`}
    </p>
  );
}

/** One button pays the last peer in the channel's row, and the other lets its first peer pay. */
function PayButtons({ view, channel }: { view: RunView; channel: ChannelBalances }) {
  const { state, run, onAction } = view;
  const [first, second] =
    channelRows(state.channels, 2).find((row) => row.some((side) => side.channel === channel)) ??
    [];
  if (first === undefined || onAction === undefined) return null;
  const [payer, payee] = [first.far, (second ?? first).far];
  const cluster = displayName(clusterName, state);
  const shortfall = findShortfall(state.channels, { from: payer, to: clusterName, satoshis: 5000 });
  const amount = `${formatSatoshis(shortfall)} sat`;
  // A live lab tops up the payer. A simulation only runs the steps that are in its link.
  const caveat = run.isLive
    ? `after sending ${payer} ${amount}`
    : `fails: ${payer} lacks ${amount}`;
  return (
    <>
      {state.isBitcoindDown ? (
        <p class="quiet">{cluster} cannot pay while bitcoind is stopped.</p>
      ) : (
        <Offer
          caption={`Pay ${payee} 10,000 sat`}
          effect={`from ${cluster}`}
          onClick={() => onAction({ verb: "pay", on: `${clusterName}:${payee}:10000` })}
        />
      )}
      <Offer
        caption={`Let ${payer} pay 5,000 sat`}
        effect={shortfall === 0 ? `to ${cluster}` : caveat}
        onClick={() => onAction({ verb: "pay", on: `${payer}:${clusterName}:5000` })}
      />
    </>
  );
}
