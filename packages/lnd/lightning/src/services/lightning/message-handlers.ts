import { LndError } from "@leaderlab/lnd-node";
import { recoverSigner, signMessage } from "../../messages/signed-message.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/** Returns the handlers that sign and verify messages with the identity key. */
export function messageHandlers({ getServices }: HandlerDeps): LightningHandlers {
  return {
    SignMessage({ msg, single_hash }) {
      if (msg.length === 0) throw new LndError("nothingToSign");
      return { signature: signMessage(msg, single_hash, getServices().keys.sign) };
    },
    VerifyMessage({ msg, signature }) {
      if (msg.length === 0) throw new LndError("nothingToVerify");
      const signer = recoverSigner(msg, signature)?.toString("hex");
      const { identity, ledger } = getServices();
      const isInGraph =
        signer === identity || ledger?.gossip.viewOf(identity).hasNode(signer ?? "") === true;
      return { valid: isInGraph, pubkey: signer ?? "" };
    },
  };
}
