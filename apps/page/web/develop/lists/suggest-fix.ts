import type { ApiError } from "../../runs/lab-api.ts";
import type { Lab } from "../use-lab.ts";

/** The largest channel that lnd opens by default, in satoshis. */
const maxCapacity = 16_777_215;
/** Covers a new channel's reserve and commitment fee, in satoshis. */
const channelOverhead = 200_000;

/** A request to the lab after which a failed payment should succeed. */
export interface PaymentFix {
  readonly caption: string;
  readonly path: string;
  readonly body: object;
  /** The payer of the retry, or an empty string for any. */
  readonly from: string;
}

/** Suggests starting the peer or opening the channel that a failed payment lacked. */
export function suggestFix(
  { reason, message }: ApiError,
  payment: { from: string; to: string | null | undefined; satoshis: number },
  { peers, hasChain, view }: Lab,
): PaymentFix | undefined {
  if (reason === undefined) return undefined;
  const { to, satoshis } = payment;
  // No other node can carry a payment from or to one that has no channel.
  const isIsolated = view.nodes.some(
    ({ name, channels }) => (name === to || name === payment.from) && channels.length === 0,
  );
  const wouldHelp = (name: string) => name === to || reason === "payer_offline" || !isIsolated;
  const stopped = peers.find(
    ({ name, state }) => state === null && message.includes(name) && wouldHelp(name),
  )?.name;
  if (stopped !== undefined && reason !== "insufficient_balance")
    return {
      caption: `Start ${stopped}`,
      path: `peers/${stopped}/start`,
      body: {},
      from: payment.from,
    };
  const from = payment.from || peers.find(({ name, state }) => name !== to && state !== null)?.name;
  const needed = Math.ceil(satoshis) + channelOverhead;
  const lacksLiquidity = reason === "insufficient_balance" || reason === "no_route";
  const wouldChannelHelp = lacksLiquidity && hasChain && needed <= maxCapacity;
  if (!wouldChannelHelp || !to || !from) return undefined;
  const body = { from, to, capacity: Math.min(maxCapacity, Math.max(1_000_000, 2 * needed)) };
  return { caption: `Open a channel from ${from}`, path: "channels", body, from };
}
