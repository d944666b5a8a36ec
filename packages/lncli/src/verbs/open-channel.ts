import * as lnd from "@leaderlab/proto/lnd";
import { hexOf, integerOf } from "../argument.ts";
import type { FlagValues } from "../flag.ts";
import { LncliError, lncliTexts } from "../lncli-texts.ts";
import { printJson } from "../print-reply.ts";
import { Prompt } from "../prompt.ts";
import type { RunVerb, VerbCall } from "../verb.ts";
import {
  confirmationsOf,
  feeOf,
  jsonOf,
  outpointOf,
  pointText,
  spendingOf,
  txidOf,
} from "./chain-arguments.ts";

const { methods } = lnd.lightning;
const cancelMs = 2000;
const channelTypes = new Map<string, lnd.CommitmentType>([
  ["", "UNKNOWN_COMMITMENT_TYPE"],
  ["tweakless", "STATIC_REMOTE_KEY"],
  ["anchors", "ANCHORS"],
  ["taproot", "SIMPLE_TAPROOT"],
  ["taproot-final", "TAPROOT"],
]);

/** `lncli openchannel`: prints the funding transaction as soon as it is sent. */
export const runOpenChannel: RunVerb = async (call) => {
  const { flags, connection, terminal } = call;
  const signal = terminal.cancelOnSignal();
  const { node, amounts } = targetOf(call);
  const request = {
    node_pubkey: node,
    ...amounts,
    ...optionsOf(flags),
    funding_shim: shimOf(call),
  };
  if (flags.string("connect") !== "") {
    const addr = { pubkey: node.toString("hex"), host: flags.string("connect") };
    await connection.unary(methods.ConnectPeer, { addr }, signal).catch((error) => {
      if (!String(error).includes("already connected")) throw error;
    });
  }
  for await (const update of connection.serverStream(methods.OpenChannel, request, signal)) {
    const { psbt_fund, chan_pending, chan_open, pending_chan_id } = update;
    if (psbt_fund) await askForFunding(call, psbt_fund, pending_chan_id, signal);
    if (chan_pending) {
      printJson(terminal, { funding_txid: txidOf(chan_pending.txid) });
      if (!flags.boolean("block")) return;
    }
    if (chan_open) printJson(terminal, { channel_point: pointText(chan_open.channel_point) });
  }
};

/** What lncli reads of each channel in a batch, with a value of each type. */
const batchChannel = {
  node_pubkey: "HEX",
  local_funding_amount: 500_000,
  push_sat: 0,
  private: false,
  min_htlc_msat: 0,
  remote_csv_delay: 0,
  close_address: "",
  pending_chan_id: "",
};

/** `lncli batchopenchannel` */
export const runBatchOpen: RunVerb = async ({
  flags,
  rest: [text],
  connection,
  terminal,
  showHelp,
}) => {
  if (text === undefined) return showHelp();
  const fits = (item: unknown) =>
    Object.entries(item as object).every(
      ([name, value]) => typeof value === typeof Reflect.get(batchChannel, name),
    );
  const channels = jsonOf<Partial<typeof batchChannel>[]>(text, [batchChannel], fits).map(
    (one) => ({
      ...one,
      node_pubkey: hexOf(one.node_pubkey ?? ""),
      pending_chan_id: hexOf(one.pending_chan_id ?? ""),
    }),
  );
  const reply = await connection.unary(
    methods.BatchOpenChannel,
    { channels, ...spendingOf(flags) },
    terminal.cancelOnSignal(),
  );
  for (const { txid, output_index } of reply.pending_channels) {
    printJson(terminal, { funding_txid: txidOf(txid), funding_output_index: output_index });
  }
};

function optionsOf(flags: FlagValues): lnd.OpenChannelRequestInput {
  const commitment_type = channelTypes.get(flags.string("channel_type"));
  if (commitment_type === undefined)
    throw new LncliError(lncliTexts.channelType(flags.string("channel_type")));
  return {
    ...feeOf(flags),
    ...confirmationsOf(flags),
    commitment_type,
    fund_max: flags.boolean("fundmax"),
    outpoints: flags.list("utxo").map(outpointOf),
    private: flags.boolean("private"),
    zero_conf: flags.boolean("zero_conf"),
    scid_alias: flags.boolean("scid_alias"),
    memo: flags.string("memo"),
    close_address: flags.string("close_address"),
    base_fee: String(flags.unsigned("base_fee_msat")),
    use_base_fee: flags.isSet("base_fee_msat"),
    fee_rate: String(flags.unsigned("fee_rate_ppm")),
    use_fee_rate: flags.isSet("fee_rate_ppm"),
    min_htlc_msat: String(flags.integer("min_htlc_msat")),
    remote_csv_delay: Number(flags.unsigned("remote_csv_delay")),
    max_local_csv: Number(flags.unsigned("max_local_csv")),
    remote_max_value_in_flight_msat: String(flags.unsigned("remote_max_value_in_flight_msat")),
    remote_chan_reserve_sat: String(flags.unsigned("remote_reserve_sats")),
  };
}

function shimOf({ flags, terminal }: VerbCall): lnd.FundingShimInput | undefined {
  const no_publish = flags.boolean("no_publish");
  if (!flags.boolean("psbt")) {
    if (no_publish) throw new LncliError(lncliTexts.noPublishAlone);
    return undefined;
  }
  if (flags.boolean("fundmax")) throw new LncliError(lncliTexts.notWithFundMax("psbt"));
  const base_psbt = Buffer.from(flags.string("base_psbt"), "base64");
  return { psbt_shim: { pending_chan_id: terminal.random.nextBytes(32), base_psbt, no_publish } };
}

/** Asks for the funded PSBT, then for the signed one. Any failure cancels the funding. The questions are our own. */
async function askForFunding(
  { terminal, connection }: VerbCall,
  wanted: lnd.ReadyForPsbtFunding,
  pending_chan_id: Buffer,
  signal: AbortSignal,
): Promise<void> {
  const prompt = new Prompt(terminal, signal);
  const { FundingStateStep } = methods;
  const id = pending_chan_id.toString("hex");
  prompt.say(`Starting PSBT funding flow with pending channel ID ${id}.`);
  prompt.say(
    `Pay ${wanted.funding_amount} satoshis to ${wanted.funding_address}, for example with:`,
  );
  prompt.say(`  lncli wallet psbt fund --template_psbt=${wanted.psbt.toString("base64")}`);
  prompt.say("Do not publish the transaction yourself.");
  try {
    const funded_psbt = Buffer.from(await prompt.ask("Funded PSBT (base64): "), "base64");
    await connection.unary(
      FundingStateStep,
      { psbt_verify: { pending_chan_id, funded_psbt } },
      signal,
    );
    const text = (await prompt.ask("Signed PSBT (base64) or transaction (hex): ")).trim();
    const signed = /^[0-9a-f]+$/i.test(text)
      ? { final_raw_tx: hexOf(text) }
      : { signed_psbt: Buffer.from(text, "base64") };
    await connection.unary(
      FundingStateStep,
      { psbt_finalize: { pending_chan_id, ...signed } },
      signal,
    );
  } catch (error) {
    prompt.say(`\nCanceling PSBT funding flow for pending channel ID ${id}.`);
    const limit = new AbortController();
    const timer = terminal.clock.setTimer(cancelMs, () => limit.abort());
    // The first error is the one to report; without the cancellation the funding times out.
    await connection
      .unary(FundingStateStep, { shim_cancel: { pending_chan_id } }, limit.signal)
      .catch(() => {});
    timer.cancel();
    throw error;
  }
}

/** The node and the amounts, as flags or as arguments. */
function targetOf({ flags, rest }: VerbCall) {
  const left = [...rest];
  const key = flags.isSet("node_key") ? flags.string("node_key") : left.shift();
  if (key === undefined) throw new LncliError(lncliTexts.missing("node id"));
  const node = hexOf(key, (reason) => `unable to decode node public key: ${reason}`);
  const amountOf = (name: string) => {
    if (flags.isSet(name)) return flags.integer(name);
    const next = left.shift();
    return next === undefined ? undefined : integerOf(next, lncliTexts.undecodableAmount);
  };
  const local = amountOf("local_amt");
  const isMax = flags.boolean("fundmax");
  if (local === undefined && !isMax) throw new LncliError(lncliTexts.noLocalAmount);
  if (local && isMax) throw new LncliError(lncliTexts.notWithFundMax("local amount"));
  const pushed = amountOf("push_amt") ?? 0n;
  return { node, amounts: { local_funding_amount: String(local ?? 0n), push_sat: String(pushed) } };
}
