/** Asks a node whether a push leaves it enough, before the lab gives it the coins for a channel. */
import * as lnd from "@leaderlab/proto/lnd";
import type { RpcClient } from "@leaderlab/rpc/client";

/** A funder that keeps this many satoshis can pay for a commitment at lnd's usual fee rates. */
const ampleBalance = 10_000;

/** Whether a push leaves the funder so little that lnd may refuse it. */
export function mayPushTooMuch(capacity: number, pushed: number): boolean {
  return pushed > 0 && pushed < capacity && capacity - pushed < ampleBalance;
}

interface Proposal {
  readonly from: string;
  readonly pushed: number;
  readonly request: lnd.OpenChannelRequestInput;
}

/**
 * Proposes a channel that a PSBT would fund, so that the wallet needs no coins, and withdraws it.
 * Rejects with a TypeError if the push is too large, or else with the node's error.
 */
export async function checkPush(
  client: RpcClient,
  metadata: { readonly macaroon: string },
  { from, pushed, request }: Proposal,
): Promise<void> {
  const { OpenChannel, FundingStateStep } = lnd.lightning.methods;
  const shim = { pending_chan_id: Buffer.alloc(32, `push ${pushed} `) };
  const cancel = () => client.unary(FundingStateStep, { shim_cancel: shim }, { metadata });
  const proposal = { ...request, funding_shim: { psbt_shim: shim } };
  try {
    for await (const update of client.serverStream(OpenChannel, proposal, { metadata })) {
      if (update.psbt_fund) return void (await cancel());
    }
  } catch (error) {
    // A node may keep the shim of a refused channel, and would then refuse its ID the next time.
    await cancel().catch(() => {});
    const [, printed, minimum] =
      /funder balance too small \((-?\d+)\).*minimum=(\d+)/.exec((error as Error).message) ?? [];
    if (minimum === undefined) throw error;
    // lnd prints a negative balance in millisatoshis.
    const balance = Number(printed) < 0 ? Math.floor(Number(printed) / 1000) : Number(printed);
    const maxPushed = pushed + balance - Number(minimum) - 1;
    const [asked, max] = [pushed, maxPushed].map((satoshis) => satoshis.toLocaleString("en-US"));
    throw new TypeError(
      `cannot push ${asked} sat, because ${from} must keep enough for the channel's fees; push at most ${max} sat, or raise the capacity`,
      { cause: error },
    );
  }
}
