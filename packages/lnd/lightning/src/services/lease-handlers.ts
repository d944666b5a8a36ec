import type { Outpoint, OwnCoin, Transaction } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { describeOutpoint } from "../chain/channel-point.ts";
import { type OnChainServices, requireLedger } from "../node/on-chain.ts";
import { formatOutpoint } from "../onchain/coins.ts";
import { readOutpoint } from "../onchain/read-spending.ts";
import type { HandlerDeps } from "./handler-deps.ts";

const defaultLeaseSeconds = 600;
/** The length of a lease id. */
export const lockIdBytes = 32;
/**
 * The lease id that lnd uses when it locks coins itself. Mirrors: lnd
 * chanfunding.LndInternalLockID.
 */
export const internalLockId = "ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98";

/** Returns WalletKit's handlers for leasing outputs. */
export function leaseHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    LeaseOutput({ id, outpoint, expiration_seconds }) {
      const services = requireLedger(getServices(), "LeaseOutput");
      const { ledger, coins } = services;
      if (id.length !== lockIdBytes || id.every((byte) => byte === 0)) throw new LndError("lockId");
      const leaseId = id.toString("hex");
      if (leaseId === internalLockId) throw new LndError("reservedLockId");
      const point = readOutpoint(outpoint);
      return coins.withCoinSelectLock(async () => {
        await coins.refresh();
        checkKnown(services, point);
        if ((ledger.leases.of(point)?.id ?? leaseId) !== leaseId)
          throw new LndError("outputLocked");
        const lease = leaseOutput(services, point, leaseId, Number(expiration_seconds));
        return { expiration: Math.floor(lease.untilMs / 1000) };
      });
    },
    ReleaseOutput({ id, outpoint }) {
      const services = requireLedger(getServices(), "ReleaseOutput");
      const { ledger } = services;
      if (id.length !== lockIdBytes) throw new LndError("lockId");
      const point = readOutpoint(outpoint);
      checkKnown(services, point);
      const leaseId = id.toString("hex");
      if ((ledger.leases.of(point)?.id ?? leaseId) !== leaseId)
        throw new LndError("unlockNotAllowed");
      ledger.leases.release(point);
      return { status: `output ${formatOutpoint(point)} released` };
    },
    async ListLeases() {
      const { ledger, coins } = getServices();
      const utxos = await coins.listLeased();
      return {
        locked_utxos: utxos.flatMap((coin) => {
          const lease = ledger?.leases.of(coin);
          return lease === undefined ? [] : [describeLease(coin, lease)];
        }),
      };
    },
  };
}

/**
 * Throws an `LndError` unless an output is the wallet's, and no confirmed transaction has spent it.
 * Mirrors: btcwallet wtxmgr.isKnownOutput.
 */
function checkKnown({ ledger: { chain }, coins }: OnChainServices, point: Outpoint): void {
  const isOurs = coins.watches(chain.outputOf(point)?.script ?? "");
  if (!isOurs || chain.spenderOf(point)?.height !== undefined) throw new LndError("outputNotFound");
}

/** Leases an output. 0 seconds means lnd's default duration. */
export function leaseOutput(
  { ledger, invoiceDeps }: OnChainServices,
  outpoint: Outpoint,
  id: string,
  seconds: number,
) {
  const untilMs = invoiceDeps.clock.unixNow() + (seconds || defaultLeaseSeconds) * 1000;
  const { txid, index } = outpoint;
  const lease = { outpoint: { txid, index }, id, untilMs };
  ledger.leases.set(lease);
  return lease;
}

/** Leases the inputs of a transaction that lnd has built itself, until it confirms. */
export function leaseInputs(services: OnChainServices, { inputs }: Transaction): void {
  for (const input of inputs) leaseOutput(services, input, internalLockId, 0);
}

/** Converts a lease to its RPC message. */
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

export function isSameOutpoint(a: Outpoint, b: Outpoint): boolean {
  return a.txid === b.txid && a.index === b.index;
}
