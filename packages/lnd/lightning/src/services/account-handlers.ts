import { GoValueError, parseGoBase64 } from "@leaderlab/golang";
import { LndError, recoverPublicKey, signDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { HDKey } from "@scure/bip32";
import { type AddressKind, decodeAddress, publicKeyToAddress } from "../chain/address.ts";
import { compactSize } from "../encoding/compact-size.ts";
import { type IssuedAddress, purposes } from "../onchain/addresses.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { checkAccount } from "./lightning/chain-handlers.ts";

/** lnd's account type for each address type. */
const accountTypes = {
  nested: "HYBRID_NESTED_WITNESS_PUBKEY_HASH",
  witness: "WITNESS_PUBKEY_HASH",
  taproot: "TAPROOT_PUBKEY",
} as const;
const kinds = ["nested", "witness", "taproot"] as const;
/**
 * The BIP 43 purpose under which lnd derives its own keys. Each key family is an account under it.
 */
const lndPurpose = 1017;
const keyFamilyCount = 256;
/** The version bytes of an extended public key on mainnet and elsewhere, by purpose (SLIP 132). */
const keyVersions: Readonly<Record<number, readonly [number, number]>> = {
  49: [0x049d7cb2, 0x044a5262],
  84: [0x04b24746, 0x045f1cf6],
};
const defaultKeyVersions = [0x0488b21e, 0x043587cf] as const;
const compactHeader = 31;

/** Returns WalletKit's handlers for accounts, addresses, and signing messages with an address. */
export function accountHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  const requireIssuedAddress = async (address: string): Promise<IssuedAddress> => {
    const issued = (await getServices().addresses.issued()).find(
      (entry) => entry.address === address,
    );
    if (issued === undefined) throw new LndError("addressNotInWallet", address);
    return issued;
  };
  return {
    async ListAccounts({ name, address_type }) {
      await getServices().coins.refresh();
      const issued = await getServices().addresses.issued();
      const matchesFilter = (account: lnd.walletrpc.AccountInput) =>
        (name === "" || account.name === name) &&
        (address_type === "UNKNOWN" || account.address_type === address_type);
      const defaults = kinds.map((kind) => {
        const countIssued = (branch: number) =>
          issued.filter((entry) => entry.kind === kind && entry.branch === branch).length;
        return {
          ...describeAccount(purposes[kind], 0, 0),
          name: "default",
          address_type: accountTypes[kind],
          external_key_count: countIssued(0),
          internal_key_count: countIssued(1),
        };
      });
      const { coinType } = getServices().keys;
      const families = Array.from({ length: keyFamilyCount }, (_value, family) => ({
        name: family === 0 ? "default" : `act:${family}`,
        address_type: accountTypes.witness,
        family,
      }));
      // lnd looks a name up among the wallet's address accounts only.
      if (name !== "imported") checkAccount(name);
      return {
        accounts: [
          ...defaults.filter(matchesFilter),
          ...(name === "" ? families : []).filter(matchesFilter).map(({ family, ...row }) => ({
            ...describeAccount(lndPurpose, coinType, family),
            ...row,
          })),
        ],
      };
    },
    async ListAddresses({ account_name }) {
      if (account_name !== "" && account_name !== "default") {
        throw new LndError("accountNotFound", account_name);
      }
      const { coins, addresses } = getServices();
      await coins.refresh();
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
            .filter((entry) => entry.kind === kind)
            .map((entry) => ({
              address: entry.address,
              is_internal: entry.branch === 1,
              balance: String(balances.get(entry.script) ?? 0n),
              derivation_path: `m/${purposes[kind]}'/0'/0'/${entry.branch}/${entry.index}`,
              public_key: entry.publicKey,
            })),
        })),
      };
    },
    async SignMessageWithAddr({ msg, addr }) {
      if (!isForNetwork(addr)) throw new LndError("signOnWrongNetwork", addr);
      const { kind, branch, index } = await requireIssuedAddress(addr);
      const path = { purpose: purposes[kind], coinType: 0, account: 0 };
      const secret = getServices().keys.addressSecretKey(path, branch, index);
      const { signature, recoveryId } = signDigest(secret, messageDigest(msg));
      const compact = Buffer.concat([Buffer.from([compactHeader + recoveryId]), signature]);
      return { signature: compact.toString("base64") };
    },
    VerifyMessageWithAddr({ msg, signature, addr }) {
      const bytes = decodeSignature(signature);
      if (bytes.length !== 65) throw new LndError("compactSignatureSize", bytes.length);
      const recoveryId = ((bytes[0] ?? 0) - 27) & 3;
      const key = recoverPublicKey(bytes.subarray(1), recoveryId, messageDigest(msg));
      if (key === undefined) return { valid: false };
      if (!isForNetwork(addr)) throw new LndError("verifyOnWrongNetwork", addr);
      const { network } = getServices();
      const matchesAddress = (kind: AddressKind) => publicKeyToAddress(key, kind, network) === addr;
      return { valid: kinds.some(matchesAddress), pubkey: key };
    },
  };

  /** Whether an address belongs to the node's network. Throws an LndError if it is malformed. */
  function isForNetwork(address: string): boolean {
    const { network } = getServices();
    try {
      const decoded = decodeAddress(address, network);
      return decoded.kind === "publicKey" || decoded.isForNetwork;
    } catch (error) {
      throw error instanceof LndError ? new LndError("undecodableAddress", error.message) : error;
    }
  }

  function describeAccount(purpose: number, coinType: number, account: number) {
    const { keys, network } = getServices();
    const key = keys.account({ purpose, coinType, account });
    const { publicKey, chainCode, depth, index, parentFingerprint } = key;
    const version = (keyVersions[purpose] ?? defaultKeyVersions)[
      network.name === "mainnet" ? 0 : 1
    ];
    const versions = { public: version, private: 0 };
    if (publicKey === null || chainCode === null) throw new Error("an account has no public key");
    const position = { depth, index, parentFingerprint };
    const extendedKey = new HDKey({ versions, publicKey, chainCode, ...position });
    return {
      extended_public_key: extendedKey.publicExtendedKey,
      derivation_path: `m/${purpose}'/${coinType}'/${account}'`,
    };
  }
}

function decodeSignature(text: string): Buffer {
  try {
    return parseGoBase64(text);
  } catch (error) {
    throw error instanceof GoValueError ? new LndError("signatureNotBase64", error.message) : error;
  }
}

/** Returns the digest that is signed for a message. Mirrors: Bitcoin Core's signmessage. */
function messageDigest(message: Buffer): Buffer {
  const prefix = Buffer.from("Bitcoin Signed Message:\n");
  return sha256(
    sha256(Buffer.concat([compactSize(prefix), prefix, compactSize(message), message])),
  );
}
