import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { Prompt } from "../core/prompt.ts";
import { describeStatus, wrapStatus } from "../core/rpc-status.ts";
import { feeFields, formatTxid, parseChannelPoint } from "./chain-arguments.ts";

const { ListChannels, CloseChannel } = lnd.lightning.methods;

/** `lncli closeallchannels`, which exits with 0 even if a channel cannot be closed. */
export const runCloseAllChannels: CommandHandler = async (call) => {
  const { flags, connection, terminal } = call;
  const signal = terminal.cancelOnSignal();
  const prompt = new Prompt(terminal, signal);
  const isConfirmed =
    flags.boolean("skip_confirmation") ||
    (await prompt.confirm("Do you really want to close ALL channels?"));
  if (!isConfirmed) throw new LncliError(lncliTexts.abortedByUser);
  const { channels } = await connection.unary(ListChannels, {}, signal).catch((error: unknown) => {
    throw wrapStatus("unable to fetch open channels", error);
  });
  if (channels.length === 0) throw new LncliError(lncliTexts.noOpenChannels);
  const selected = await selectChannels(channels, flags, prompt);
  await Promise.all(
    selected.map(async (channel) => {
      const { remote_pubkey, channel_point } = channel;
      const result = await close(channel, call, signal);
      printJson(terminal, { remote_pub_key: remote_pubkey, channel_point, ...result });
    }),
  );
};

/** Asks before inactive channels are closed: once with `--force`, and otherwise for each. */
async function selectChannels(
  channels: readonly lnd.Channel[],
  flags: FlagValues,
  prompt: Prompt,
): Promise<readonly lnd.Channel[]> {
  const isInactiveOnly = flags.boolean("inactive_only");
  const candidates = channels.filter(({ active }) => !(active && isInactiveOnly));
  if (flags.boolean("force")) {
    const question = isInactiveOnly
      ? "Unilaterally close all inactive channels? The funds within these channels will be locked for some blocks (CSV delay) before they can be spent."
      : "Close all active and inactive channels? Inactive channels will be closed unilaterally, so funds within them will be locked for a few blocks (CSV delay) before they can be spent.";
    return (await prompt.confirm(question)) ? candidates : [];
  }
  const selected: lnd.Channel[] = [];
  for (const channel of candidates) {
    const question =
      `Unilaterally close channel with node ${channel.remote_pubkey} and channel point ${channel.channel_point}? ` +
      `The closing transaction will need ${channel.local_constraints?.csv_delay} confirmations before the funds can be spent.`;
    if (channel.active || (await prompt.confirm(question))) selected.push(channel);
  }
  return selected;
}

async function close(
  channel: lnd.Channel,
  { flags, connection, terminal }: CommandContext,
  signal: AbortSignal,
) {
  const request = {
    ...feeFields(flags),
    channel_point: parseChannelPoint(channel.channel_point),
    force: !channel.active,
  };
  const failure = (reason: string) => ({
    closing_txid: "",
    error: `unable to close channel: ${reason}`,
  });
  try {
    for await (const { close_pending } of connection.serverStream(CloseChannel, request, signal)) {
      if (!close_pending) continue;
      const closing_txid = formatTxid(close_pending.txid);
      terminal.err(`Channel close transaction broadcasted: ${closing_txid}\n`);
      return { closing_txid, error: "" };
    }
    return failure(lncliTexts.endOfInput);
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    return failure(describeStatus(error));
  }
}
