import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { findAccount } from "../onchain/accounts.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** Returns WalletKit's handlers that derive keys and addresses. */
export function keyHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    async DeriveKey({ key_family, key_index }) {
      if (key_family < 0 || key_index < 0) throw new LndError("notSimulated", "a negative key");
      await getServices().addresses.addFamily(key_family);
      return describeKey(
        getServices().keys.familyPublicKey(key_family, key_index),
        key_family,
        key_index,
      );
    },
    async DeriveNextKey({ key_family }) {
      if (key_family < 0) throw new LndError("accountNumber");
      const { keys, addresses } = getServices();
      await addresses.addFamily(key_family);
      const index = await addresses.nextKeyIndex(key_family);
      return describeKey(keys.familyPublicKey(key_family, index), key_family, index);
    },
    async NextAddr({ account, type, change }) {
      if (type === "HYBRID_NESTED_WITNESS_PUBKEY_HASH") throw new LndError("nextAddressType", type);
      const { addresses, coins } = getServices();
      const kind =
        type === "NESTED_WITNESS_PUBKEY_HASH"
          ? "nested"
          : type === "TAPROOT_PUBKEY"
            ? "taproot"
            : "witness";
      const owner = findAccount(addresses.accounts, account, kind);
      await coins.refresh();
      const addr = await addresses.next(owner, change);
      await coins.refresh();
      return { addr };
    },
  };
}

function describeKey(key: Buffer, key_family: number, key_index: number) {
  return { raw_key_bytes: key, key_loc: { key_family, key_index } };
}
