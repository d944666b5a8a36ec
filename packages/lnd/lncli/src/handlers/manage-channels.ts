import * as lnd from "@leaderlab/proto/lnd";
import { parseInteger } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { callAndPrint } from "./call-and-print.ts";
import { feeFields, formatTxid, parseChannelPoint, readChannelPoint } from "./chain-arguments.ts";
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

/** `lncli updatechanpolicy` */
export const runUpdatePolicy = callAndPrint(
  ({ lightning }) => lightning.methods.UpdateChannelPolicy,
  ({ flags, args }) => {
    const remaining = [...args];
    const requireArgument = (name: string) => {
      const next = remaining.shift();
      if (next === undefined) throw new LncliError(lncliTexts.missing(name));
      return next;
    };
    const base = flags.isSet("base_fee_msat")
      ? String(flags.integer("base_fee_msat"))
      : String(parseInteger(requireArgument("base_fee_msat")));
    const hasPpm = flags.isSet("fee_rate_ppm");
    const rate = flags.isSet("fee_rate")
      ? flags.string("fee_rate")
      : hasPpm
        ? "0"
        : requireArgument("fee_rate");
    const delta = flags.isSet("time_lock_delta")
      ? flags.integer("time_lock_delta")
      : parseInteger(requireArgument("time_lock_delta"));
    const point = flags.isSet("chan_point") ? flags.string("chan_point") : remaining.shift();
    if (!Number.isFinite(Number(rate))) throw new LncliError(`unable to decode fee_rate: ${rate}`);
    return {
      base_fee_msat: base,
      fee_rate: Number(rate),
      fee_rate_ppm: Number(flags.unsigned("fee_rate_ppm")),
      time_lock_delta: Number(delta),
      inbound_fee: readInboundFee(flags),
      min_htlc_msat: String(flags.unsigned("min_htlc_msat")),
      min_htlc_msat_specified: flags.isSet("min_htlc_msat"),
      max_htlc_msat: String(flags.unsigned("max_htlc_msat")),
      create_missing_edge: flags.boolean("create_missing_edge"),
      ...(point === undefined ? { global: true } : { chan_point: parseChannelPoint(point) }),
    };
  },
);

function readInboundFee(flags: FlagValues): lnd.InboundFeeInput | undefined {
  const [base, rate] = ["inbound_base_fee_msat", "inbound_fee_rate_ppm"];
  if (flags.isSet(base) !== flags.isSet(rate)) throw new LncliError(lncliTexts.inboundFeePair);
  if (!flags.isSet(base)) return undefined;
  return { base_fee_msat: Number(flags.integer(base)), fee_rate_ppm: Number(flags.integer(rate)) };
}
