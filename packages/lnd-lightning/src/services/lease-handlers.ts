import type { Outpoint, OwnCoin } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { type OnChain, onChain } from "../node/on-chain.ts";
import { outpointText } from "../onchain/coins.ts";
import { readOutpoint } from "../onchain/read-spending.ts";
import { describeOutpoint } from "./lightning/chain-handlers.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";

const defaultLeaseSeconds = 600;
/** The length of the id that a coin is set aside with. */
export const lockIdBytes = 32;
/** lnd's own id for coins that it sets aside for a transaction. Mirrors: lnd chanfunding.LndInternalLockID. */
export const ownLockId = "ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98";

/** Calls about coins that are set aside. */
export function leaseHandlers({
  served,
}: LightningParts): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    LeaseOutput({ id, outpoint, expiration_seconds }) {
      const services = onChain(served(), "LeaseOutput");
      const { ledger, coins } = services;
      if (id.length !== lockIdBytes || id.every((byte) => byte === 0)) throw new LndError("lockId");
      const owner = id.toString("hex");
      if (owner === ownLockId) throw new LndError("reservedLockId");
      const place = readOutpoint(outpoint);
      return coins.exclusively(async () => {
        if (!(await coins.list()).some((one) => isSame(one, place)))
          throw new LndError("outputNotFound");
        if ((ledger.leases.of(place)?.id ?? owner) !== owner) throw new LndError("outputLocked");
        const lease = lock(services, place, owner, Number(expiration_seconds));
        return { expiration: Math.floor(lease.untilMs / 1000) };
      });
    },
    ReleaseOutput({ id, outpoint }) {
      const { ledger, coins } = onChain(served(), "ReleaseOutput");
      if (id.length !== lockIdBytes) throw new LndError("lockId");
      const place = readOutpoint(outpoint);
      if (!coins.watches(ledger.chain.outputOf(place)?.script ?? ""))
        throw new LndError("outputNotFound");
      const owner = id.toString("hex");
      if ((ledger.leases.of(place)?.id ?? owner) !== owner) throw new LndError("unlockNotAllowed");
      ledger.leases.release(place);
      return { status: `output ${outpointText(place)} released` };
    },
    async ListLeases() {
      const { ledger, coins } = served();
      const all = ledger === undefined ? [] : await coins.list();
      return {
        locked_utxos: all.flatMap((coin) => {
          const lease = ledger?.leases.of(coin);
          return lease === undefined ? [] : [describeLease(coin, lease)];
        }),
      };
    },
  };
}

/** Sets a coin aside; 0 seconds: as long as lnd does by default. */
export function lock(
  { ledger, invoiceMaker }: OnChain,
  outpoint: Outpoint,
  id: string,
  seconds: number,
) {
  const untilMs = invoiceMaker.clock.unixNow() + (seconds || defaultLeaseSeconds) * 1000;
  const { txid, index } = outpoint;
  const lease = { outpoint: { txid, index }, id, untilMs };
  ledger.leases.set(lease);
  return lease;
}

/** A coin that is set aside, as a client sees it. */
export function describeLease(
  coin: Pick<OwnCoin, "txid" | "index" | "script" | "amount">,
  { id, untilMs }: { readonly id: string; readonly untilMs: number },
): lnd.walletrpc.UtxoLeaseInput {
  return {
    id: Buffer.from(id, "hex"),
    outpoint: describeOutpoint(coin),
    expiration: Math.floor(untilMs / 1000),
    pk_script: Buffer.from(coin.script, "hex"),
    value: String(coin.amount),
  };
}

/** Whether two are the same output. */
export function isSame(one: Outpoint, other: Outpoint): boolean {
  return one.txid === other.txid && one.index === other.index;
}
