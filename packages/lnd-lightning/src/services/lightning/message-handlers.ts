import { LndError } from "@leaderlab/lnd-node";
import { signerOf, signMessage } from "../../messages/signed-message.ts";
import type { LightningHandlers, LightningParts } from "./lightning-parts.ts";

/** Calls that sign and verify messages with the node's identity. */
export function messageHandlers({ served }: LightningParts): LightningHandlers {
  return {
    SignMessage({ msg, single_hash }) {
      if (msg.length === 0) throw new LndError("nothingToSign");
      return { signature: signMessage(msg, single_hash, served().keys.sign) };
    },
    VerifyMessage({ msg, signature }) {
      if (msg.length === 0) throw new LndError("nothingToVerify");
      const signer = signerOf(msg, signature)?.toString("hex");
      const { identity, ledger } = served();
      const isInGraph = signer === identity || ledger?.nodeOf(signer ?? "") !== undefined;
      return { valid: isInGraph, pubkey: signer ?? "" };
    },
  };
}
