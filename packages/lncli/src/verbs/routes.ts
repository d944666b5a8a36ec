import { integerOf } from "../argument.ts";
import { LncliError, lncliTexts } from "../lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

/** `lncli queryroutes` */
export const runQueryRoutes = callAndPrint(
  ({ lightning }) => lightning.methods.QueryRoutes,
  ({ flags, rest }) => {
    const left = [...rest];
    const pub_key = flags.isSet("dest") ? flags.string("dest") : left.shift();
    if (pub_key === undefined) throw new LncliError(lncliTexts.missing("dest"));
    const amt = flags.isSet("amt") ? String(flags.integer("amt")) : left.shift();
    if (amt === undefined) throw new LncliError(lncliTexts.missing("amt"));
    const fixed = String(flags.integer("fee_limit"));
    return {
      pub_key,
      amt: String(integerOf(amt, lncliTexts.undecodableAmount)),
      ...(flags.isSet("fee_limit") && { fee_limit: { fixed } }),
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
  ({ flags }) => ({
    start_time: flags.string("start_time") || 0,
    end_time: flags.string("end_time") || 0,
    index_offset: Number(flags.integer("index_offset")),
    num_max_events: Number(flags.integer("max_events")),
  }),
);
