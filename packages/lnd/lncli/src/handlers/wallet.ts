import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

const addressTypes = {
  p2wkh: ["WITNESS_PUBKEY_HASH", "UNUSED_WITNESS_PUBKEY_HASH"],
  np2wkh: ["NESTED_PUBKEY_HASH", "UNUSED_NESTED_PUBKEY_HASH"],
  p2tr: ["TAPROOT_PUBKEY", "UNUSED_TAPROOT_PUBKEY"],
} as const;

/** `lncli newaddress`, which accepts at most one flag. */
export const runNewAddress = callAndPrint(
  ({ lightning }) => lightning.methods.NewAddress,
  ({ flags, args, showHelp }) => {
    const [name = "", ...others] = args;
    if (args.length === 0 || others.length > 0 || flags.count > 1) return showHelp();
    const types = Object.entries(addressTypes).find(([key]) => key === name)?.[1];
    if (types === undefined) throw new LncliError(lncliTexts.invalidAddressType(name));
    return { type: types[flags.boolean("unused") ? 1 : 0], account: flags.string("account") };
  },
);

/** `lncli walletbalance` */
export const runWalletBalance = callAndPrint(
  ({ lightning }) => lightning.methods.WalletBalance,
  ({ flags }) => ({ account: flags.string("account") }),
);

/** `lncli signmessage` */
export const runSignMessage = callAndPrint(
  ({ lightning }) => lightning.methods.SignMessage,
  ({ flags, args }) => {
    const msg = flags.isSet("msg") ? flags.string("msg") : args[0];
    if (msg === undefined) throw new LncliError(lncliTexts.missing("msg"));
    return { msg: Buffer.from(msg) };
  },
);

/** `lncli verifymessage` */
export const runVerifyMessage = callAndPrint(
  ({ lightning }) => lightning.methods.VerifyMessage,
  ({ flags, args }) => {
    const [msg, ...others] = flags.isSet("msg") ? [flags.string("msg"), ...args] : args;
    if (msg === undefined) throw new LncliError(lncliTexts.missing("msg"));
    const signature = flags.isSet("sig") ? flags.string("sig") : others[0];
    if (signature === undefined) throw new LncliError(lncliTexts.missing("signature"));
    return { msg: Buffer.from(msg), signature };
  },
);
