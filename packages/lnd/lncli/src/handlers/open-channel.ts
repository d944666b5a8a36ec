import * as lnd from "@leaderlab/proto/lnd";
import { parseHex, parseInteger } from "../core/argument.ts";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { Prompt } from "../core/prompt.ts";
import {
  confirmationFields,
  feeFields,
  formatChannelPoint,
  formatTxid,
  parseJsonArgument,
  readUtxos,
  spendingFields,
} from "./chain-arguments.ts";

const { methods } = lnd.lightning;
const cancelTimeoutMs = 2000;
const channelTypes = new Map<string, lnd.CommitmentType>([
  ["", "UNKNOWN_COMMITMENT_TYPE"],
  ["anchors", "ANCHORS"],
  ["taproot", "TAPROOT"],
  ["taproot-staging", "SIMPLE_TAPROOT"],
  ["taproot-final", "TAPROOT"],
]);

/** `lncli openchannel`, which prints the funding txid as soon as the transaction is broadcast. */
export const runOpenChannel: CommandHandler = async (call) => {
  const { flags, connection, terminal } = call;
  const signal = terminal.cancelOnSignal();
  const { node, amounts } = readTarget(call);
  const request = {
    node_pubkey: node,
    ...amounts,
    ...channelOptions(flags),
    funding_shim: buildFundingShim(call),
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
      printJson(terminal, { funding_txid: formatTxid(chan_pending.txid) });
      if (!flags.boolean("block")) return;
    }
    if (chan_open)
      printJson(terminal, { channel_point: formatChannelPoint(chan_open.channel_point) });
  }
};

/** An example channel for `batchopenchannel`, which defines the accepted fields and their types. */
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
export const runBatchOpen: CommandHandler = async ({
  flags,
  args: [text],
  connection,
  terminal,
  showHelp,
}) => {
  if (text === undefined) return showHelp();
  const isValidItem = (item: unknown) =>
    Object.entries(item as object).every(
      ([name, value]) => typeof value === typeof Reflect.get(batchChannel, name),
    );
  const channels = parseJsonArgument<Partial<typeof batchChannel>[]>(
    text,
    [batchChannel],
    isValidItem,
  ).map((channel) => ({
    ...channel,
    node_pubkey: parseHex(channel.node_pubkey ?? ""),
    pending_chan_id: parseHex(channel.pending_chan_id ?? ""),
  }));
  const reply = await connection.unary(
    methods.BatchOpenChannel,
    { channels, ...spendingFields(flags) },
    terminal.cancelOnSignal(),
  );
  for (const { txid, output_index } of reply.pending_channels) {
    printJson(terminal, { funding_txid: formatTxid(txid), funding_output_index: output_index });
  }
};

function channelOptions(flags: FlagValues): lnd.OpenChannelRequestInput {
  const commitment_type = channelTypes.get(flags.string("channel_type"));
  if (commitment_type === undefined)
    throw new LncliError(lncliTexts.channelType(flags.string("channel_type")));
  return {
    ...feeFields(flags),
    ...confirmationFields(flags),
    commitment_type,
    fund_max: flags.boolean("fundmax"),
    outpoints: readUtxos(flags),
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

function buildFundingShim({ flags, terminal }: CommandContext): lnd.FundingShimInput | undefined {
  const no_publish = flags.boolean("no_publish");
  if (!flags.boolean("psbt")) {
    if (no_publish) throw new LncliError(lncliTexts.noPublishWithoutPsbt);
    return undefined;
  }
  if (flags.boolean("fundmax")) throw new LncliError(lncliTexts.notWithFundMax("psbt"));
  const base_psbt = Buffer.from(flags.string("base_psbt"), "base64");
  return { psbt_shim: { pending_chan_id: terminal.random.nextBytes(32), base_psbt, no_publish } };
}

/**
 * Prompts for the funded PSBT and then the signed PSBT. Any failure cancels the funding flow. The
 * prompt texts differ from lncli's.
 */
async function askForFunding(
  { terminal, connection }: CommandContext,
  funding: lnd.ReadyForPsbtFunding,
  pending_chan_id: Buffer,
  signal: AbortSignal,
): Promise<void> {
  const prompt = new Prompt(terminal, signal);
  const { FundingStateStep } = methods;
  const id = pending_chan_id.toString("hex");
  prompt.print(`Starting PSBT funding flow with pending channel ID ${id}.`);
  prompt.print(
    `Pay ${funding.funding_amount} satoshis to ${funding.funding_address}, for example with:`,
  );
  prompt.print(`  lncli wallet psbt fund --template_psbt=${funding.psbt.toString("base64")}`);
  prompt.print("Do not publish the transaction yourself.");
  try {
    const funded_psbt = Buffer.from(await prompt.ask("Funded PSBT (base64): "), "base64");
    await connection.unary(
      FundingStateStep,
      { psbt_verify: { pending_chan_id, funded_psbt } },
      signal,
    );
    const text = (await prompt.ask("Signed PSBT (base64) or transaction (hex): ")).trim();
    const signedFields = /^[0-9a-f]+$/i.test(text)
      ? { final_raw_tx: parseHex(text) }
      : { signed_psbt: Buffer.from(text, "base64") };
    await connection.unary(
      FundingStateStep,
      { psbt_finalize: { pending_chan_id, ...signedFields } },
      signal,
    );
  } catch (error) {
    prompt.print(`\nCanceling PSBT funding flow for pending channel ID ${id}.`);
    const cancelTimeout = new AbortController();
    const timer = terminal.clock.setTimer(cancelTimeoutMs, () => cancelTimeout.abort());
    // Ignore a failure here and report the original error. An uncancelled funding flow times out.
    await connection
      .unary(FundingStateStep, { shim_cancel: { pending_chan_id } }, cancelTimeout.signal)
      .catch(() => {});
    timer.cancel();
    throw error;
  }
}

/** Reads the peer and the amounts from flags or positional arguments. */
function readTarget({ flags, args }: CommandContext) {
  const remaining = [...args];
  const key = flags.isSet("node_key") ? flags.string("node_key") : remaining.shift();
  if (key === undefined) throw new LncliError(lncliTexts.missing("node id"));
  const node = parseHex(key, (reason) => `unable to decode node public key: ${reason}`);
  const readAmount = (name: string) => {
    if (flags.isSet(name)) return flags.integer(name);
    const next = remaining.shift();
    return next === undefined ? undefined : parseInteger(next, lncliTexts.undecodableAmount);
  };
  const localAmount = readAmount("local_amt");
  const isFundMax = flags.boolean("fundmax");
  if (localAmount === undefined && !isFundMax) throw new LncliError(lncliTexts.noLocalAmount);
  if (localAmount && isFundMax) throw new LncliError(lncliTexts.notWithFundMax("local amount"));
  const pushAmount = readAmount("push_amt") ?? 0n;
  return {
    node,
    amounts: { local_funding_amount: String(localAmount ?? 0n), push_sat: String(pushAmount) },
  };
}
