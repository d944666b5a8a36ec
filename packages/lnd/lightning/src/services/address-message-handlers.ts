import { GoValueError, parseGoBase64 } from "@leaderlab/golang";
import { LndError, recoverPublicKey, signDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { type AddressKind, decodeAddress, publicKeyToAddress } from "../chain/address.ts";
import { compactSize } from "../encoding/compact-size.ts";
import { addressKinds } from "../onchain/accounts.ts";
import type { IssuedAddress } from "../onchain/addresses.ts";
import { addressPrivateKey } from "../signer/signing-keys.ts";
import type { HandlerDeps } from "./handler-deps.ts";

const compactHeader = 31;

/** Returns WalletKit's handlers that sign and verify messages with an address. */
export function addressMessageHandlers({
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
    async SignMessageWithAddr({ msg, addr }) {
      if (!isForNetwork(addr)) throw new LndError("signOnWrongNetwork", addr);
      const secret = addressPrivateKey(getServices().keys, await requireIssuedAddress(addr));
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
      return { valid: addressKinds.some(matchesAddress), pubkey: key };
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
