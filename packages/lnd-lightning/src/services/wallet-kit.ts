import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { floorSatPerKw } from "../onchain/read-spending.ts";
import { accountHandlers } from "./account-handlers.ts";
import { keyHandlers } from "./key-handlers.ts";
import { leaseHandlers } from "./lease-handlers.ts";
import { listUnspent } from "./lightning/chain-handlers.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";
import { psbtHandlers } from "./psbt-handlers.ts";
import { sweepHandlers } from "./sweep-handlers.ts";
import { tapscriptHandlers } from "./tapscript-handlers.ts";
import { transactionHandlers } from "./transaction-handlers.ts";

/** lnd's WalletKit service: keys, addresses and coins. */
export function createWalletKit(parts: LightningParts): Implementation {
  const { served } = parts;
  return implement(lnd.walletKit, {
    ...accountHandlers(parts),
    ...leaseHandlers(parts),
    ...psbtHandlers(parts),
    ...keyHandlers(parts),
    ...transactionHandlers(parts),
    ...sweepHandlers(parts),
    ...tapscriptHandlers(parts),
    async ListUnspent({ min_confs, max_confs, unconfirmed_only, account }) {
      if (unconfirmed_only && (min_confs !== 0 || max_confs !== 0))
        throw new LndError("unconfirmedOnlyAndConfs");
      const most = max_confs === 0 && !unconfirmed_only ? Number.POSITIVE_INFINITY : max_confs;
      return { utxos: await listUnspent(served(), min_confs, most, account) };
    },
    RequiredReserve: ({ additional_public_channels: more }) => ({
      required_reserve: String(served().coins.reserveWith(more)),
    }),
    EstimateFee({ conf_target }) {
      if (conf_target <= 0) throw new LndError("confirmationTarget");
      return { sat_per_kw: String(floorSatPerKw), min_relay_fee_sat_per_kw: String(floorSatPerKw) };
    },
  });
}
