import { hasChange, LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { floorSatPerKw, oneSatPerVbyte } from "../onchain/read-spending.ts";
import { accountHandlers } from "./account-handlers.ts";
import { addressMessageHandlers } from "./address-message-handlers.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { keyHandlers } from "./key-handlers.ts";
import { leaseHandlers } from "./lease-handlers.ts";
import { listUnspent } from "./lightning/chain-handlers.ts";
import { psbtHandlers } from "./psbt-handlers.ts";
import { sweepHandlers } from "./sweep-handlers.ts";
import { tapscriptHandlers } from "./tapscript-handlers.ts";
import { transactionHandlers } from "./transaction-handlers.ts";

/** Creates lnd's WalletKit service: keys, addresses and coins. */
export function createWalletKit(deps: HandlerDeps): Implementation {
  const { getServices } = deps;
  return implement(lnd.walletKit, {
    ...accountHandlers(deps),
    ...addressMessageHandlers(deps),
    ...leaseHandlers(deps),
    ...psbtHandlers(deps),
    ...keyHandlers(deps),
    ...transactionHandlers(deps),
    ...sweepHandlers(deps),
    ...tapscriptHandlers(deps),
    async ListUnspent({ min_confs, max_confs, unconfirmed_only, account }) {
      if (unconfirmed_only && (min_confs !== 0 || max_confs !== 0))
        throw new LndError("unconfirmedOnlyAndConfs");
      const max = max_confs === 0 && !unconfirmed_only ? Number.POSITIVE_INFINITY : max_confs;
      return { utxos: await listUnspent(getServices(), min_confs, max, account) };
    },
    RequiredReserve: ({ additional_public_channels: additional }) => ({
      required_reserve: String(getServices().coins.reserveWith(additional)),
    }),
    EstimateFee({ conf_target }) {
      if (conf_target <= 0) throw new LndError("confirmationTarget");
      const { ledger } = getServices();
      const estimate = ledger?.fees.satPerKw ?? floorSatPerKw;
      // A lab's default estimates imitate `--fee.url`, whose relay fee older releases don't round up.
      const isRounded = hasChange(deps.release, "relayFeeFloor");
      const minRelay =
        ledger && ledger.fees.rate === undefined && !isRounded ? oneSatPerVbyte : floorSatPerKw;
      return { sat_per_kw: String(estimate), min_relay_fee_sat_per_kw: String(minRelay) };
    },
  });
}
