import { walletKit } from "@leaderlab/proto/lnd";
import { requireArguments } from "../core/argument.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts, NoHelpTopicError } from "../core/lncli-texts.ts";
import { printReply } from "../core/print-reply.ts";
import { callAndPrint } from "./call-and-print.ts";

const { methods } = walletKit;

const addressTypes = [
  ["", "UNKNOWN"],
  ["p2wkh", "WITNESS_PUBKEY_HASH"],
  ["np2wkh", "NESTED_WITNESS_PUBKEY_HASH"],
  ["np2wkh-p2wkh", "HYBRID_NESTED_WITNESS_PUBKEY_HASH"],
  ["p2tr", "TAPROOT_PUBKEY"],
] as const;

function readAddressType(flags: FlagValues) {
  const type = addressTypes.find(([name]) => name === flags.string("address_type"))?.[1];
  if (type === undefined) throw new LncliError(lncliTexts.accountAddressType);
  return type;
}

/** `lncli wallet accounts list` */
export const runListAccounts = callAndPrint(
  () => methods.ListAccounts,
  ({ flags, args, showHelp }) => {
    if (args.length > 0) return showHelp();
    return { name: flags.string("name"), address_type: readAddressType(flags) };
  },
);

/** `lncli wallet accounts create` */
export const runCreateAccount = callAndPrint(
  () => methods.XCreateAccount,
  ({ flags, args, showHelp }) => {
    if (args.length !== 1) return showHelp();
    const address_type = readAddressType(flags);
    if (address_type === "NESTED_WITNESS_PUBKEY_HASH")
      throw new LncliError(lncliTexts.nestedAccount);
    const i_know_what_i_am_doing = flags.boolean("i_know_what_i_am_doing");
    return { name: args[0], address_type, i_know_what_i_am_doing };
  },
  (terminal, type, reply) => {
    printReply(terminal, type, reply);
    terminal.err(`\n${lncliTexts.accountNote}\n`);
  },
);

/** `lncli wallet addresses list` */
export const runListAddresses = callAndPrint(
  () => methods.ListAddresses,
  ({ flags, args, showHelp }) => {
    if (args.length > 0) return showHelp();
    return {
      account_name: flags.string("account_name"),
      show_custom_accounts: flags.boolean("show_custom_accounts"),
    };
  },
);

/** `lncli wallet addresses signmessage` */
export const runSignWithAddress = callAndPrint(
  () => methods.SignMessageWithAddr,
  (call) => {
    if (call.args.length > 2) throw new NoHelpTopicError("signmessagewithaddr");
    const { address, msg } = requireArguments(call, "address", "msg");
    return { addr: address, msg: Buffer.from(msg) };
  },
);

/** `lncli wallet addresses verifymessage` */
export const runVerifyWithAddress = callAndPrint(
  () => methods.VerifyMessageWithAddr,
  (call) => {
    if (call.args.length > 3) throw new NoHelpTopicError("signmessagewithaddr");
    const { address, sig, msg } = requireArguments(call, "address", "sig", "msg");
    return { addr: address, signature: sig, msg: Buffer.from(msg) };
  },
);
