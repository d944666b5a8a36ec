import * as lnd from "@leaderlab/proto/lnd";
import { parseInteger } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { callAndPrint } from "./call-and-print.ts";
import { feeFields, formatTxid, readChannelPoint } from "./chain-arguments.ts";
import { printChannels } from "./print-channels.ts";

const { methods } = lnd.lightning;

/** `lncli closechannel`, which waits for the channel's pending HTLCs to resolve. */
export const runCloseChannel: CommandHandler = async ({ flags, connection, terminal, args }) => {
  const request = {
    ...feeFields(flags),
    channel_point: readChannelPoint(flags, args),
    force: flags.boolean("force"),
    delivery_address: flags.string("delivery_addr"),
    max_fee_per_vbyte: String(flags.unsigned("max_fee_rate")),
    no_wait: true,
  };
  const updates = connection.serverStream(methods.CloseChannel, request, terminal.cancelOnSignal());
  for await (const { close_instant, close_pending, chan_close } of updates) {
    const htlcs = close_instant?.num_pending_htlcs;
    if (htlcs) terminal.err(`Waiting for ${htlcs} pending HTLC(s) to resolve.\n`);
    const txid = close_pending?.txid ?? chan_close?.closing_txid;
    if (txid === undefined) continue;
    printJson(terminal, { closing_txid: formatTxid(txid) });
    if (!flags.boolean("block")) return;
  }
};

/** `lncli abandonchannel` */
export const runAbandon = callAndPrint(
  () => methods.AbandonChannel,
  ({ flags, args }) => ({
    channel_point: readChannelPoint(flags, args),
    i_know_what_i_am_doing: flags.boolean("i_know_what_i_am_doing"),
  }),
);

/** `lncli closedchannels` */
export const runClosedChannels = callAndPrint(
  () => methods.ClosedChannels,
  ({ flags }) => ({
    cooperative: flags.boolean("cooperative"),
    local_force: flags.boolean("local_force"),
    remote_force: flags.boolean("remote_force"),
    breach: flags.boolean("breach"),
    funding_canceled: flags.boolean("funding_canceled"),
    abandoned: flags.boolean("abandoned"),
  }),
  printChannels,
);

/** `lncli updatechanstatus` */
export const runUpdateStatus = callAndPrint(
  ({ router }) => router.methods.UpdateChanStatus,
  ({ flags, args }) => {
    const action = (["ENABLE", "DISABLE", "AUTO"] as const).find(
      (name) => name.toLowerCase() === flags.string("action"),
    );
    if (action === undefined) throw new LncliError(lncliTexts.channelAction);
    return { chan_point: readChannelPoint(flags, args), action };
  },
);

/** `lncli getnodemetrics` */
export const runNodeMetrics = callAndPrint(
  () => methods.GetNodeMetrics,
  () => ({ types: ["BETWEENNESS_CENTRALITY" as const] }),
);

/** `lncli peers updatenodeannouncement` */
export const runUpdateAnnouncement = callAndPrint(
  ({ peers }) => peers.methods.UpdateNodeAnnouncement,
  ({ flags }) => {
    if (flags.count === 0) throw new LncliError(lncliTexts.noAnnouncementChanges);
    const listUpdates = (prefix: string) =>
      (["ADD", "REMOVE"] as const).flatMap((action) =>
        flags.list(`${prefix}_${action.toLowerCase()}`).map((value) => ({ action, value })),
      );
    return {
      alias: flags.string("alias"),
      color: flags.string("color"),
      address_updates: listUpdates("address").map(({ action, value }) => ({
        action,
        address: value,
      })),
      feature_updates: listUpdates("feature_bit").map(({ action, value }) => ({
        action,
        // The enum has no name for most bits.
        feature_bit: Number(BigInt.asIntN(32, parseInteger(value))) as unknown as lnd.FeatureBit,
      })),
    };
  },
);
