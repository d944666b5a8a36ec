import { readTransaction } from "@leaderlab/ledger/wire";
import { walletKit } from "@leaderlab/proto/lnd";
import { parseHex } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { callAndFormat, callAndPrint } from "./call-and-print.ts";
import { parseHash } from "./chain-arguments.ts";

const { methods } = walletKit;

/** `lncli wallet gettx` */
export const runGetTransaction = callAndPrint(
  () => methods.GetTransaction,
  ({ args, showHelp }) => (args.length === 1 ? { txid: args[0] } : showHelp()),
);

/** `lncli wallet labeltx` */
export const runLabelTransaction = callAndFormat(
  methods.LabelTransaction,
  ({ flags, args, showHelp }) => {
    if (args.length !== 2) return showHelp();
    const [txid = "", label] = args;
    return { txid: parseHash(txid), label, overwrite: flags.boolean("overwrite") };
  },
  (_reply, { args: [txid, label] }) => `Transaction: ${txid} labelled with: ${label}`,
);

/** `lncli wallet publishtx`. Like lncli, it does not send `--label`. */
export const runPublishTransaction: CommandHandler = async (call) => {
  if (call.args.length !== 1) return call.showHelp();
  const { args, connection, terminal } = call;
  const tx_hex = parseHex(args[0] ?? "");
  const txid = computeTxid(tx_hex);
  await connection.unary(methods.PublishTransaction, { tx_hex }, terminal.cancelOnSignal());
  printJson(terminal, { txid });
};

function computeTxid(raw: Buffer): string {
  try {
    return readTransaction(raw).txid;
  } catch {
    throw new LncliError(lncliTexts.unexpectedEnd);
  }
}
