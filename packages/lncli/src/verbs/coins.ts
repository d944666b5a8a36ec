import { lightning } from "@leaderlab/proto/lnd";
import { integerOf } from "../argument.ts";
import { LncliError, lncliTexts } from "../lncli-texts.ts";
import { printJson } from "../print-reply.ts";
import type { RunVerb } from "../verb.ts";
import { callAndPrint } from "./call-and-print.ts";
import { amountsOf, outpointOf, spendingOf, strategyOf } from "./chain-arguments.ts";

/** `lncli sendcoins` */
export const runSendCoins = callAndPrint(
  ({ lightning: { methods } }) => methods.SendCoins,
  ({ flags, rest }) => {
    const left = [...rest];
    const addr = flags.isSet("addr") ? flags.string("addr") : left.shift();
    if (addr === undefined) throw new LncliError(lncliTexts.missing("Address"));
    const amount = flags.isSet("amt") ? String(flags.integer("amt")) : left.shift();
    const isAll = flags.boolean("sweepall");
    if (amount === undefined && !isAll) throw new LncliError(lncliTexts.missing("Amount"));
    const satoshis = integerOf(amount ?? "0", lncliTexts.undecodableAmount);
    if (isAll && satoshis !== 0n) throw new LncliError(lncliTexts.amountWithSweep);
    return {
      addr,
      amount: String(satoshis),
      send_all: isAll,
      outpoints: flags.list("utxo").map(outpointOf),
      ...spendingOf(flags),
    };
  },
);

/** `lncli sendmany` */
export const runSendMany = callAndPrint(
  () => lightning.methods.SendMany,
  ({ flags, rest }) => ({ AddrToAmount: amountsOf(rest[0]), ...spendingOf(flags) }),
);

/** `lncli estimatefee` */
export const runEstimateFee = callAndPrint(
  () => lightning.methods.EstimateFee,
  ({ flags, rest }) => ({
    AddrToAmount: amountsOf(rest[0]),
    target_conf: Number(flags.integer("conf_target")),
    inputs: flags.list("utxo").map(outpointOf),
    ...strategyOf(flags),
  }),
);

/** The numbers of lnd's address types, which this command prints. */
const typeNumbers: { readonly [name: string]: number } = {
  WITNESS_PUBKEY_HASH: 0,
  NESTED_PUBKEY_HASH: 1,
  TAPROOT_PUBKEY: 4,
};

/** `lncli listunspent`, whose outpoints are text. */
export const runListUnspent: RunVerb = async ({ flags, rest, connection, terminal, showHelp }) => {
  const left = [...rest];
  const count = (name: string) =>
    Number(flags.isSet(name) ? flags.integer(name) : integerOf(left.shift() ?? "0"));
  const [min_confs, most] = [count("min_confs"), count("max_confs")];
  const isUnconfirmed = flags.boolean("unconfirmed_only");
  if (isUnconfirmed && (min_confs !== 0 || most !== 0)) return showHelp();
  const request = { min_confs, max_confs: most === 0 && !isUnconfirmed ? 2 ** 31 - 1 : most };
  const { ListUnspent } = lightning.methods;
  const { utxos } = await connection.unary(ListUnspent, request, terminal.cancelOnSignal());
  const shown = utxos.map((utxo) => ({
    address_type: typeNumbers[utxo.address_type] ?? 0,
    address: utxo.address,
    amount_sat: Number(utxo.amount_sat),
    pk_script: utxo.pk_script,
    outpoint: `${utxo.outpoint?.txid_str}:${utxo.outpoint?.output_index}`,
    confirmations: Number(utxo.confirmations),
  }));
  printJson(terminal, { utxos: shown });
};

/** `lncli listchaintxns` */
export const runListTransactions = callAndPrint(
  ({ lightning: { methods } }) => methods.GetTransactions,
  ({ flags }) => ({
    index_offset: Number(flags.unsigned("index_offset")),
    max_transactions: Number(flags.unsigned("max_transactions")),
    start_height: Number(flags.integer("start_height")),
    end_height: flags.isSet("end_height") ? Number(flags.integer("end_height")) : -1,
  }),
);
