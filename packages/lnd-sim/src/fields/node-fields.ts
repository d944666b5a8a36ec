import * as lnd from "@leaderlab/proto/lnd";
import { fieldRules } from "./field-rules.ts";

/** Fields of the wallet unlocker, macaroons, the signer and the smaller services that no handler reads. */
export const nodeFields = [
  ...fieldRules(lnd.walletUnlocker, {
    InitWallet: { refused: ["watch_only.accounts"] },
  }),
  ...fieldRules(lnd.signer, {
    MuSig2CombineKeys: { refused: ["version=MUSIG2_VERSION_V040"] },
    MuSig2CreateSession: { refused: ["version=MUSIG2_VERSION_V040"] },
  }),
];
