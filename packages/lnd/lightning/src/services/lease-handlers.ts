import type { CoinLease, Outpoint, OwnCoin, Transaction } from "@leaderlab/ledger";
import { hasChange, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { describeOutpoint } from "../chain/channel-point.ts";
import type { NodeServices } from "../node/node-services.ts";
import { type OnChainServices, requireLedger } from "../node/on-chain.ts";
import { formatOutpoint } from "../onchain/coins.ts";
import { readOutpoint } from "../onchain/read-spending.ts";
import type { HandlerDeps } from "./handler-deps.ts";

const defaultLeaseSeconds = 600;
/** Go's zero time in Unix seconds, converted to an unsigned number. */
const zeroTime = "18446744011573954816";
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
    LeaseOutput(request) {
      const { id, outpoint, expiration_seconds, no_expiry, release_after_spend_confs } = request;
      const services = requireLedger(getServices(), "LeaseOutput");
      const { ledger, coins } = services;
      if (id.length !== lockIdBytes || id.every((byte) => byte === 0)) throw new LndError("lockId");
      const leaseId = id.toString("hex");
      if (leaseId === internalLockId) throw new LndError("reservedLockId");
      const point = readOutpoint(outpoint);
      const term = readLeaseTerm(expiration_seconds, no_expiry, release_after_spend_confs);
      return coins.withCoinSelectLock(async () => {
        await coins.refresh();
        if (!isKnown(services, point)) throw new LndError("leasedCoinUnknown");
        if ((ledger.leases.of(point)?.id ?? leaseId) !== leaseId)
          throw new LndError("outputLocked");
        return describeTerm(services, leaseOutput(services, point, leaseId, term));
      });
    },
    ReleaseOutput({ id, outpoint }) {
      const services = requireLedger(getServices(), "ReleaseOutput");
      const { ledger } = services;
      if (id.length !== lockIdBytes) throw new LndError("lockId");
      const point = readOutpoint(outpoint);
      const lease = ledger.leases.of(point);
      // A lease can outlast the confirmation of its spend only if it waits for more of them.
      if ((lease?.spendConfirmations ?? 1) === 1 && !isKnown(services, point))
        throw new LndError("releasedCoinUnknown");
      if (lease !== undefined && lease.id !== id.toString("hex"))
        throw new LndError("unlockNotAllowed");
      ledger.leases.release(point);
      return { status: `output ${formatOutpoint(point)} released` };
    },
    async ListLeases() {
      const services = getServices();
      const utxos = await services.coins.listLeased();
      return {
        locked_utxos: utxos.flatMap((coin) => {
          const lease = services.ledger?.leases.of(coin);
          return lease === undefined ? [] : [describeLease(services, coin, lease)];
        }),
      };
    },
  };
}

/**
 * Returns whether an output is the wallet's, and unspent. Older releases count only a confirmed spend.
 * Mirrors: btcwallet wtxmgr.isKnownOutput.
 */
function isKnown({ ledger: { chain }, coins, release }: OnChainServices, point: Outpoint): boolean {
  const spender = chain.spenderOf(point);
  const isSpent = hasChange(release, "spentLeases") ? spender : spender?.height !== undefined;
  return !isSpent && coins.watches(chain.outputOf(point)?.script ?? "");
}

/** How long a lease lasts. */
export interface LeaseTerm {
  /** 0 means lnd's default duration. */
  readonly seconds: number;
  /** If not 0, the lease lasts until the coin's spend has this many confirmations. */
  readonly spendConfirmations: number;
}

/** Reads the fields that say how long a lease lasts. Throws an `LndError` if they conflict. */
export function readLeaseTerm(seconds: string, noExpiry: boolean, spendConfs: number): LeaseTerm {
  if (noExpiry && seconds !== "0") throw new LndError("leaseLifetimeConflict");
  return { seconds: Number(seconds), spendConfirmations: noExpiry ? 1 : spendConfs };
}

/** Leases an output. Renewing a lease without an expiry does not give it one. */
export function leaseOutput(
  { ledger, invoiceDeps }: OnChainServices,
  { txid, index }: Outpoint,
  id: string,
  term?: LeaseTerm,
): CoinLease {
  const outpoint = { txid, index };
  const untilMs = invoiceDeps.clock.unixNow() + (term?.seconds || defaultLeaseSeconds) * 1000;
  const spendConfirmations =
    term?.spendConfirmations || ledger.leases.of(outpoint)?.spendConfirmations;
  const lease = { outpoint, id, untilMs, ...(spendConfirmations && { spendConfirmations }) };
  ledger.leases.set(lease);
  return lease;
}

/** Leases the inputs of a transaction that lnd has built itself, until it confirms. */
export function leaseInputs(services: OnChainServices, { inputs }: Transaction): void {
  for (const input of inputs) leaseOutput(services, input, internalLockId);
}

/** Converts a lease to its RPC message. */
export function describeLease(
  services: NodeServices,
  coin: Pick<OwnCoin, "txid" | "index" | "script" | "amount">,
  lease: CoinLease,
): lnd.walletrpc.UtxoLeaseInput {
  return {
    ...describeTerm(services, lease),
    id: Buffer.from(lease.id, "hex"),
    outpoint: describeOutpoint(coin),
    pk_script: Buffer.from(coin.script, "hex"),
    value: String(coin.amount),
    confirmed_spend_height: services.ledger?.chain.spenderOf(coin)?.height ?? 0,
  };
}

function describeTerm({ release }: NodeServices, { untilMs, spendConfirmations = 0 }: CoinLease) {
  const no_expiry = spendConfirmations > 0 && hasChange(release, "leasesWithoutExpiry");
  return {
    expiration: no_expiry ? zeroTime : Math.floor(untilMs / 1000),
    no_expiry,
    release_after_spend_confs: spendConfirmations,
  };
}

export function isSameOutpoint(a: Outpoint, b: Outpoint): boolean {
  return a.txid === b.txid && a.index === b.index;
}
