import * as lnd from "@leaderlab/proto/lnd";
import { fieldRules } from "./field-rules.ts";

const recoveryFields = {
  recovery_window: "the chain is not rescanned",
  "channel_backups.single_chan_backups.chan_backups.chan_point": "lnd ignores it too",
  "channel_backups.multi_chan_backup.chan_points": "lnd ignores it too",
};
const derivedFromAddress = "as in lnd, the output's address determines the key and script";

/** Unsupported and ignored request fields for the wallet unlocker and the signer. */
export const nodeFields = [
  ...fieldRules(lnd.walletUnlocker, {
    InitWallet: {
      noEffect: {
        ...recoveryFields,
        extended_master_key_birthday_timestamp: "`extended_master_key` is refused",
        watch_only: "ignored if there is a seed, as in lnd; refused otherwise",
      },
    },
    UnlockWallet: { noEffect: recoveryFields },
  }),
  ...fieldRules(lnd.signer, {
    ComputeInputScript: {
      noEffect: {
        "sign_descs.key_desc": derivedFromAddress,
        "sign_descs.single_tweak": derivedFromAddress,
        "sign_descs.double_tweak": derivedFromAddress,
        "sign_descs.tap_tweak": derivedFromAddress,
        "sign_descs.witness_script": derivedFromAddress,
        "sign_descs.sign_method": derivedFromAddress,
      },
    },
    MuSig2CombineKeys: { refused: ["version=MUSIG2_VERSION_V040"] },
    MuSig2CreateSession: { refused: ["version=MUSIG2_VERSION_V040"] },
  }),
];
