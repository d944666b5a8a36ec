import * as lnd from "@leaderlab/proto/lnd";
import { hexOf, integerOf, unsignedOf } from "../argument.ts";
import type { FlagValues } from "../flag.ts";
import { LncliError, lncliTexts } from "../lncli-texts.ts";
import type { RunVerb } from "../verb.ts";
import { callAndPrint } from "./call-and-print.ts";
import { publicKeyOf } from "./channels.ts";
import { withoutScheme } from "./payment-request.ts";

/** `lncli queryroutes` */
export const runQueryRoutes = callAndPrint(
  ({ lightning }) => lightning.methods.QueryRoutes,
  ({ flags, rest }) => {
    const left = [...rest];
    const pub_key = flags.isSet("dest") ? flags.string("dest") : left.shift();
    if (pub_key === undefined) throw new LncliError(lncliTexts.missing("dest"));
    const amt = flags.isSet("amt") ? String(flags.integer("amt")) : left.shift();
    if (amt === undefined) throw new LncliError(lncliTexts.missing("amt"));
    return {
      pub_key,
      amt: String(integerOf(amt, lncliTexts.undecodableAmount)),
      fee_limit: feeLimitOf(flags),
      use_mission_control: flags.boolean("use_mc"),
      outgoing_chan_ids: channelIdsOf(flags, "outgoing_chan_id"),
      ignored_pairs: flags.list("ignore_pair").map((pair) => {
        const [from = "", to = ""] = pair.split(":");
        return { from: publicKeyOf(from), to: publicKeyOf(to) };
      }),
      time_pref: flags.float("time_pref"),
      cltv_limit: Number(flags.unsigned("cltv_limit")),
      final_cltv_delta: Number(flags.integer("final_cltv_delta")),
    };
  },
);

/** `lncli getnodeinfo` */
export const runGetNode = callAndPrint(
  ({ lightning }) => lightning.methods.GetNodeInfo,
  ({ flags, rest }) => ({
    pub_key: flags.isSet("pub_key") ? flags.string("pub_key") : (rest[0] ?? ""),
    include_channels: flags.boolean("include_channels"),
  }),
);

/** `lncli getchaninfo` */
export const runGetChannel = callAndPrint(
  ({ lightning }) => lightning.methods.GetChanInfo,
  ({ flags, rest }) => ({
    chan_id: flags.isSet("chan_id") ? flags.string("chan_id") : (rest[0] ?? "0"),
    chan_point: flags.string("chan_point"),
  }),
);

/** `lncli fwdinghistory` */
export const runForwardingHistory = callAndPrint(
  ({ lightning }) => lightning.methods.ForwardingHistory,
  ({ flags, rest, terminal }) => {
    const left = [...rest];
    const now = Math.floor(terminal.clock.unixNow() / 1000);
    const time = (name: string, initial: string) =>
      unixTimeOf(flags.isSet(name) ? flags.string(name) : (left.shift() ?? initial), now);
    const count = (name: string) =>
      Number(flags.isSet(name) ? flags.integer(name) : integerOf(left.shift() ?? "0"));
    return {
      start_time: time("start_time", "-1d"),
      end_time: time("end_time", "0"),
      index_offset: count("index_offset"),
      num_max_events: count("max_events"),
      peer_alias_lookup: !flags.boolean("skip_peer_alias_lookup"),
      incoming_chan_ids: channelIdsOf(flags, "incoming_chan_ids"),
      outgoing_chan_ids: channelIdsOf(flags, "outgoing_chan_ids"),
    };
  },
);

/** `lncli buildroute` */
export const runBuildRoute = callAndPrint(
  ({ router }) => router.methods.BuildRoute,
  ({ flags }) => {
    if (!flags.isSet("hops")) throw new LncliError(lncliTexts.hopsRequired);
    return {
      hop_pubkeys: flags
        .string("hops")
        .split(",")
        .map((key) => publicKeyOf(key)),
      amt_msat: String(flags.integer("amt") * 1000n),
      final_cltv_delta: Number(flags.integer("final_cltv_delta")),
      outgoing_chan_id: String(flags.unsigned("outgoing_chan_id")),
      payment_addr: hexOf(flags.string("payment_addr")),
    };
  },
);

/** `lncli estimateroutefee` */
export const runEstimateRouteFee = callAndPrint(
  ({ router }) => router.methods.EstimateRouteFee,
  ({ flags }) => {
    if (flags.isSet("dest")) {
      if (flags.isSet("pay_req")) throw new LncliError(lncliTexts.destAndRequest);
      return { dest: hexOf(flags.string("dest")), amt_sat: String(flags.integer("amt")) };
    }
    if (!flags.isSet("pay_req")) throw new LncliError(lncliTexts.estimateMissing);
    const timeout = Number(flags.duration("timeout") / 1_000_000_000n);
    return { payment_request: withoutScheme(flags.string("pay_req")), timeout };
  },
);

/** `lncli resetmc`, which prints nothing. */
export const runResetMissionControl: RunVerb = async ({ connection, terminal }) => {
  await connection.unary(lnd.router.methods.ResetMissionControl, {}, terminal.cancelOnSignal());
};

function feeLimitOf(flags: FlagValues): lnd.FeeLimitInput | undefined {
  const [isFixed, isPercent] = [flags.isSet("fee_limit"), flags.isSet("fee_limit_percent")];
  if (isFixed && isPercent) throw new LncliError(lncliTexts.bothFeeLimits);
  if (isFixed) return { fixed: String(flags.integer("fee_limit")) };
  return isPercent ? { percent: String(flags.integer("fee_limit_percent")) } : undefined;
}

function channelIdsOf(flags: FlagValues, name: string): readonly string[] {
  return flags.list(name).map((id) => String(unsignedOf(id, lncliTexts.undecodableChannels)));
}

const secondsPer = { s: 1, m: 60, h: 3600, d: 86_400, w: 604_800, M: 2_630_016, y: 31_557_600 };

/** Reads Unix seconds, or a time before now such as `-3d`. */
function unixTimeOf(text: string, now: number): string {
  const [, count, unit] = /^-(\d+)([smhdwMy])$/.exec(text) ?? [];
  if (unit === undefined) return String(unsignedOf(text));
  return String(Math.max(0, now - Number(count) * secondsPer[unit as keyof typeof secondsPer]));
}
