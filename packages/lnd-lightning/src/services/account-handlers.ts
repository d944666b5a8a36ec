import { LndError, recoverPublicKey, signDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { HDKey } from "@scure/bip32";
import { type AddressKind, addressOf } from "../chain/address.ts";
import { compactSize } from "../encoding/compact-size.ts";
import { type IssuedAddress, purposes } from "../onchain/addresses.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";

/** lnd's names for the accounts of each kind of address. */
const accountTypes = {
  nested: "HYBRID_NESTED_WITNESS_PUBKEY_HASH",
  witness: "WITNESS_PUBKEY_HASH",
  taproot: "TAPROOT_PUBKEY",
} as const;
const kinds = ["nested", "witness", "taproot"] as const;
/** lnd keeps its own keys in this purpose, one account for each family. */
const ownPurpose = 1017;
const ownAccounts = 256;
/** The first bytes of an extended public key. */
const keyVersions = { main: 0x0488b21e, test: 0x043587cf } as const;
const compactHeader = 31;

/** Calls about accounts and addresses, and messages that are signed with an address. */
export function accountHandlers({
  served,
}: LightningParts): Handlers<lnd.walletrpc.WalletKitService> {
  const find = async (address: string): Promise<IssuedAddress> => {
    const issued = (await served().addresses.issued()).find((one) => one.address === address);
    if (issued === undefined) throw new LndError("unknownAddress");
    return issued;
  };
  return {
    async ListAccounts({ name, address_type }) {
      const issued = await served().addresses.issued();
      const isWanted = (account: lnd.walletrpc.AccountInput) =>
        (name === "" || account.name === name) &&
        (address_type === "UNKNOWN" || account.address_type === address_type);
      const own = kinds.map((kind) => {
        const used = (branch: number) =>
          issued.filter((one) => one.kind === kind && one.branch === branch).length;
        return {
          ...describeAccount(purposes[kind], 0, 0),
          ...{ name: "default", address_type: accountTypes[kind] },
          ...{ external_key_count: used(0), internal_key_count: used(1) },
        };
      });
      const { coinType } = served().keys;
      const families = Array.from({ length: ownAccounts }, (_value, family) => ({
        name: family === 0 ? "default" : `act:${family}`,
        address_type: accountTypes.witness,
        family,
      }));
      return {
        accounts: [
          ...own.filter(isWanted),
          ...families.filter(isWanted).map(({ family, ...row }) => ({
            ...describeAccount(ownPurpose, coinType, family),
            ...row,
          })),
        ],
      };
    },
    async ListAddresses({ account_name }) {
      if (account_name !== "" && account_name !== "default") {
        throw new LndError("accountNotFound", account_name);
      }
      const { coins, addresses } = served();
      const issued = await addresses.issued();
      const balances = new Map<string, bigint>();
      for (const { script, amount } of await coins.list()) {
        balances.set(script, (balances.get(script) ?? 0n) + amount);
      }
      return {
        account_with_addresses: kinds.map((kind) => ({
          name: "default",
          address_type: accountTypes[kind],
          derivation_path: `m/${purposes[kind]}'/0'/0'`,
          addresses: issued
            .filter((one) => one.kind === kind)
            .map((one) => ({
              address: one.address,
              is_internal: one.branch === 1,
              balance: String(balances.get(one.script) ?? 0n),
              derivation_path: `m/${purposes[kind]}'/0'/0'/${one.branch}/${one.index}`,
              public_key: one.publicKey,
            })),
        })),
      };
    },
    async SignMessageWithAddr({ msg, addr }) {
      const { kind, branch, index } = await find(addr);
      const path = { purpose: purposes[kind], coinType: 0, account: 0 };
      const secret = served().keys.spendKey(path, branch, index);
      const { signature, recoveryId } = signDigest(secret, messageDigest(msg));
      const compact = Buffer.concat([Buffer.from([compactHeader + recoveryId]), signature]);
      return { signature: compact.toString("base64") };
    },
    VerifyMessageWithAddr({ msg, signature, addr }) {
      const bytes = Buffer.from(signature, "base64");
      const recoveryId = ((bytes[0] ?? 0) - 27) & 3;
      const key = recoverPublicKey(bytes.subarray(1), recoveryId, messageDigest(msg));
      if (bytes.length !== 65 || key === undefined) return { valid: false };
      const { network } = served();
      const isOwn = (kind: AddressKind) => addressOf(key, kind, network) === addr;
      return { valid: kinds.some(isOwn), pubkey: key };
    },
  };

  function describeAccount(purpose: number, coinType: number, account: number) {
    const { keys, network } = served();
    const key = keys.account({ purpose, coinType, account });
    const { publicKey, chainCode, depth, index, parentFingerprint } = key;
    const version = network.name === "mainnet" ? keyVersions.main : keyVersions.test;
    const versions = { public: version, private: 0 };
    if (publicKey === null || chainCode === null) throw new Error("an account has no public key");
    const place = { depth, index, parentFingerprint };
    const shown = new HDKey({ versions, publicKey, chainCode, ...place });
    return {
      extended_public_key: shown.publicExtendedKey,
      derivation_path: `m/${purpose}'/${coinType}'/${account}'`,
    };
  }
}

/** Mirrors: Bitcoin Core's signmessage. */
function messageDigest(message: Buffer): Buffer {
  const title = Buffer.from("Bitcoin Signed Message:\n");
  return sha256(sha256(Buffer.concat([compactSize(title), title, compactSize(message), message])));
}
