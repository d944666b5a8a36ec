import * as lnd from "@leaderlab/proto/lnd";
import { parseHex, parseInteger, parseUnsigned } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";
import { parsePublicKey } from "./channels.ts";
import { parseRouteHints } from "./direct-payment.ts";
import { stripLightningPrefix } from "./payment-request.ts";

/** `lncli queryroutes` */
export const runQueryRoutes = callAndPrint(
  ({ lightning }) => lightning.methods.QueryRoutes,
  ({ flags, args }) => {
    const remaining = [...args];
    const pub_key = flags.isSet("dest") ? flags.string("dest") : remaining.shift();
    if (pub_key === undefined) throw new LncliError(lncliTexts.missing("dest"));
    const amt = flags.isSet("amt") ? String(flags.integer("amt")) : remaining.shift();
    if (amt === undefined) throw new LncliError(lncliTexts.missing("amt"));
    return {
      pub_key,
      amt: String(parseInteger(amt, lncliTexts.undecodableAmount)),
      fee_limit: readFeeLimit(flags),
      use_mission_control: flags.boolean("use_mc"),
      outgoing_chan_ids: readChannelIds(flags, "outgoing_chan_id"),
      ignored_pairs: flags.list("ignore_pair").map((pair) => {
        const [from = "", to = ""] = pair.split(":");
        return { from: parsePublicKey(from), to: parsePublicKey(to) };
      }),
      time_pref: flags.float("time_pref"),
      cltv_limit: Number(flags.unsigned("cltv_limit")),
      final_cltv_delta: Number(flags.integer("final_cltv_delta")),
      ...readLastHops(flags),
    };
  },
);

/** Reads the hops that the graph does not have: a blinded path, or route hints. */
function readLastHops(flags: FlagValues) {
  const hasHints = flags.isSet("route_hints");
  if (!flags.isSet("blinding_point"))
    return hasHints ? { route_hints: parseRouteHints(flags.string("route_hints")) } : {};
  if (flags.isSet("final_cltv_delta")) throw new LncliError(lncliTexts.blindedFinalDelta);
  const readKey = (name: string) =>
    parsePublicKey(flags.string(name), (reason) => `decode ${name.replace("_", " ")}: ${reason}`);
  const blinded_path = {
    introduction_node: readKey("introduction_node"),
    blinding_point: readKey("blinding_point"),
    blinded_hops: flags.list("blinded_hops").map(parseBlindedHop),
  };
  if (hasHints) throw new LncliError(lncliTexts.blindedRouteHints);
  const readUint32 = (name: string) => Number(BigInt.asUintN(32, flags.unsigned(name)));
  const path = {
    blinded_path,
    base_fee_msat: String(flags.unsigned("blinded_base_fee")),
    proportional_fee_rate: readUint32("blinded_ppm_fee"),
    total_cltv_delta: readUint32("blinded_cltv"),
  };
  return { blinded_payment_paths: [path] };
}

function parseBlindedHop(text: string, index: number) {
  const [node = "", data, ...extra] = text.split(":");
  if (data === undefined || extra.length > 0) throw new LncliError(lncliTexts.blindedHop(text));
  return {
    blinded_node: parsePublicKey(node, (reason) => `hop: ${index} node: ${reason}`),
    encrypted_data: parseHex(data, (reason) => `hop: ${index} data: ${reason}`),
  };
}

/** `lncli getnodeinfo` */
export const runGetNode = callAndPrint(
  ({ lightning }) => lightning.methods.GetNodeInfo,
  ({ flags, args }) => ({
    pub_key: flags.isSet("pub_key") ? flags.string("pub_key") : (args[0] ?? ""),
    include_channels: flags.boolean("include_channels"),
    include_auth_proof: flags.boolean("include_auth_proof"),
  }),
);

/** `lncli getchaninfo` */
export const runGetChannel = callAndPrint(
  ({ lightning }) => lightning.methods.GetChanInfo,
  ({ flags, args }) => ({
    chan_id: flags.isSet("chan_id") ? flags.string("chan_id") : (args[0] ?? "0"),
    chan_point: flags.string("chan_point"),
    include_auth_proof: flags.boolean("include_auth_proof"),
  }),
);

/** `lncli fwdinghistory` */
export const runForwardingHistory = callAndPrint(
  ({ lightning }) => lightning.methods.ForwardingHistory,
  ({ flags, args, terminal }) => {
    const remaining = [...args];
    const now = Math.floor(terminal.clock.unixNow() / 1000);
    const readTime = (name: string, defaultValue: string) =>
      parseTime(flags.isSet(name) ? flags.string(name) : (remaining.shift() ?? defaultValue), now);
    const count = (name: string) =>
      Number(flags.isSet(name) ? flags.integer(name) : parseInteger(remaining.shift() ?? "0"));
    return {
      start_time: readTime("start_time", "-1d"),
      end_time: readTime("end_time", "0"),
      index_offset: count("index_offset"),
      num_max_events: count("max_events"),
      peer_alias_lookup: !flags.boolean("skip_peer_alias_lookup"),
      incoming_chan_ids: readChannelIds(flags, "incoming_chan_ids"),
      outgoing_chan_ids: readChannelIds(flags, "outgoing_chan_ids"),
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
        .map((key) => parsePublicKey(key)),
      amt_msat: String(flags.integer("amt") * 1000n),
      final_cltv_delta: Number(flags.integer("final_cltv_delta")),
      outgoing_chan_id: String(flags.unsigned("outgoing_chan_id")),
      payment_addr: parseHex(flags.string("payment_addr")),
    };
  },
);

/** `lncli estimateroutefee` */
export const runEstimateRouteFee = callAndPrint(
  ({ router }) => router.methods.EstimateRouteFee,
  ({ flags }) => {
    const outgoing_chan_ids = readChannelIds(flags, "outgoing_chan_id");
    if (flags.isSet("dest")) {
      if (flags.isSet("pay_req")) throw new LncliError(lncliTexts.destAndRequest);
      return {
        outgoing_chan_ids,
        dest: parseHex(flags.string("dest")),
        amt_sat: String(flags.integer("amt")),
      };
    }
    if (!flags.isSet("pay_req")) throw new LncliError(lncliTexts.estimateMissing);
    const timeout = Number(flags.duration("timeout") / 1_000_000_000n);
    return {
      payment_request: stripLightningPrefix(flags.string("pay_req")),
      timeout,
      outgoing_chan_ids,
    };
  },
);

/** `lncli queryprob` */
export const runQueryProbability = callAndPrint(
  ({ router }) => router.methods.QueryProbability,
  ({ args, showHelp }) => {
    if (args.length !== 3) return showHelp();
    const [from = "", to = "", sats = ""] = args;
    return {
      from_node: parsePublicKey(from, lncliTexts.invalid("from node key")),
      to_node: parsePublicKey(to, lncliTexts.invalid("to node key")),
      amt_msat: String(BigInt.asIntN(64, parseUnsigned(sats, lncliTexts.invalid("amt")) * 1000n)),
    };
  },
);

/** `lncli resetmc`, which prints nothing. */
export const runResetMissionControl: CommandHandler = async ({ connection, terminal }) => {
  await connection.unary(lnd.router.methods.ResetMissionControl, {}, terminal.cancelOnSignal());
};

function readFeeLimit(flags: FlagValues): lnd.FeeLimitInput | undefined {
  const [isFixed, isPercent] = [flags.isSet("fee_limit"), flags.isSet("fee_limit_percent")];
  if (isFixed && isPercent) throw new LncliError(lncliTexts.bothFeeLimits);
  if (isFixed) return { fixed: String(flags.integer("fee_limit")) };
  return isPercent ? { percent: String(flags.integer("fee_limit_percent")) } : undefined;
}

function readChannelIds(flags: FlagValues, name: string): readonly string[] {
  return flags.list(name).map((id) => String(parseUnsigned(id, lncliTexts.undecodableChannels)));
}

const secondsPer = { s: 1, m: 60, h: 3600, d: 86_400, w: 604_800, M: 2_630_016, y: 31_557_600 };

/** Parses Unix seconds, or a relative time such as `-3d`. */
function parseTime(text: string, now: number): string {
  const [, count, unit] = /^-(\d+)([smhdwMy])$/.exec(text) ?? [];
  if (unit === undefined) return String(parseUnsigned(text));
  return String(Math.max(0, now - Number(count) * secondsPer[unit as keyof typeof secondsPer]));
}
