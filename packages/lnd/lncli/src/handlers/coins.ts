import { lightning } from "@leaderlab/proto/lnd";
import { parseInteger } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { callAndPrint } from "./call-and-print.ts";
import { parseAmounts, readUtxos, spendingFields, strategyFields } from "./chain-arguments.ts";

/** `lncli sendcoins` */
export const runSendCoins = callAndPrint(
  ({ lightning: { methods } }) => methods.SendCoins,
  ({ flags, args }) => {
    const remaining = [...args];
    const addr = flags.isSet("addr") ? flags.string("addr") : remaining.shift();
    if (addr === undefined) throw new LncliError(lncliTexts.missing("Address"));
    const amount = flags.isSet("amt") ? String(flags.integer("amt")) : remaining.shift();
    const sweepsAll = flags.boolean("sweepall");
    if (amount === undefined && !sweepsAll) throw new LncliError(lncliTexts.missing("Amount"));
    const satoshis = parseInteger(amount ?? "0", lncliTexts.undecodableAmount);
    if (sweepsAll && satoshis !== 0n) throw new LncliError(lncliTexts.amountWithSweep);
    return {
      addr,
      amount: String(satoshis),
      send_all: sweepsAll,
      outpoints: readUtxos(flags),
      ...spendingFields(flags),
    };
  },
);

/** `lncli sendmany` */
export const runSendMany = callAndPrint(
  () => lightning.methods.SendMany,
  ({ flags, args }) => ({ AddrToAmount: parseAmounts(args[0]), ...spendingFields(flags) }),
);

/** `lncli estimatefee` */
export const runEstimateFee = callAndPrint(
  () => lightning.methods.EstimateFee,
  ({ flags, args }) => ({
    AddrToAmount: parseAmounts(args[0]),
    target_conf: Number(flags.integer("conf_target")),
    inputs: readUtxos(flags),
    ...strategyFields(flags),
  }),
);

/** The numeric values of lnd's address types, which `listunspent` prints instead of the names. */
const typeNumbers: { readonly [name: string]: number } = {
  WITNESS_PUBKEY_HASH: 0,
  NESTED_PUBKEY_HASH: 1,
  TAPROOT_PUBKEY: 4,
};

/** `lncli listunspent`, which prints outpoints as strings. */
export const runListUnspent: CommandHandler = async ({
  flags,
  args,
  connection,
  terminal,
  showHelp,
}) => {
  const remaining = [...args];
  const count = (name: string) =>
    Number(flags.isSet(name) ? flags.integer(name) : parseInteger(remaining.shift() ?? "0"));
  const [min_confs, maxConfs] = [count("min_confs"), count("max_confs")];
  const isUnconfirmed = flags.boolean("unconfirmed_only");
  if (isUnconfirmed && (min_confs !== 0 || maxConfs !== 0)) return showHelp();
  const request = {
    min_confs,
    max_confs: maxConfs === 0 && !isUnconfirmed ? 2 ** 31 - 1 : maxConfs,
  };
  const { ListUnspent } = lightning.methods;
  const { utxos } = await connection.unary(ListUnspent, request, terminal.cancelOnSignal());
  const formatted = utxos.map((utxo) => ({
    address_type: typeNumbers[utxo.address_type] ?? 0,
    address: utxo.address,
    amount_sat: Number(utxo.amount_sat),
    pk_script: utxo.pk_script,
    outpoint: `${utxo.outpoint?.txid_str}:${utxo.outpoint?.output_index}`,
    confirmations: Number(utxo.confirmations),
  }));
  printJson(terminal, { utxos: formatted });
};

/** `lncli listchaintxns` */
export const runListTransactions = callAndPrint(
  ({ lightning: { methods } }) => methods.GetTransactions,
  ({ flags }) => ({
    index_offset: Number(flags.unsigned("index_offset")),
    max_transactions: Number(flags.unsigned("max_transactions")),
    start_height: Number(flags.integer("start_height")),
    end_height: flags.isSet("end_height") ? Number(flags.integer("end_height")) : -1,
    reverse: flags.boolean("reverse"),
  }),
);
