import { mapInTurns } from "@leaderlab/clock";
import type { Channel } from "@leaderlab/ledger";
import { hasChange, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import {
  describeChannel,
  describeClosed,
  getCloseHeight,
  getCloseType,
  listScidAliases,
} from "../../channels/describe-channel.ts";
import { describePending } from "../../channels/describe-pending.ts";
import { listReportedChannels } from "../../node/channel-services.ts";
import type { NodeServices } from "../../node/node-services.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

const noAliasText = "unable to lookup peer alias: alias for node not found";

/** Returns the handlers that list the node's channels. Without a ledger there are none. */
export function channelHandlers({ getServices, release }: HandlerDeps): LightningHandlers {
  return {
    ChannelBalance: () => describeBalance(getServices()),
    async ListChannels(request) {
      if (request.active_only && request.inactive_only) throw new LndError("activeAndInactive");
      if (request.public_only && request.private_only) throw new LndError("publicAndPrivate");
      const { length } = request.peer;
      if (length !== 0 && length !== 33) {
        throw new LndError("invalidPeerKey", new LndError("vertexLength", length).message);
      }
      const { ledger, identity, invoiceDeps, network } = getServices();
      if (ledger === undefined) return {};
      const peer = request.peer.toString("hex");
      const nowMs = invoiceDeps.clock.unixNow();
      getServices().collector.reports.noteBalanceRead();
      const found = listReportedChannels(getServices()).filter((channel) => {
        if (channel.statusFor(identity) !== "open") return false;
        if (request.active_only && !channel.isActiveFor(identity)) return false;
        if (request.inactive_only && channel.isActiveFor(identity)) return false;
        if (request.public_only && channel.terms.isPrivate) return false;
        if (request.private_only && !channel.terms.isPrivate) return false;
        return peer === "" || channel.peerOf(identity) === peer;
      });
      return {
        channels: await mapInTurns(found, (channel) => ({
          ...describeChannel(channel, { ledger, identity, network, nowMs }),
          ...(request.peer_alias_lookup && {
            peer_alias:
              ledger.gossip.viewOf(identity).announcementOf(channel.peerOf(identity))?.alias ??
              noAliasText,
          }),
        })),
      };
    },
    PendingChannels({ include_raw_tx }) {
      const { ledger, identity } = getServices();
      return ledger === undefined
        ? {}
        : describePending(ledger, identity, include_raw_tx, listReportedChannels(getServices()));
    },
    ClosedChannels: async (request) => ({ channels: await listClosed(getServices(), request) }),
    ListAliases() {
      const { ledger, identity } = getServices();
      if (ledger === undefined) return {};
      return {
        alias_maps: ledger.channelsOf(identity).flatMap((channel) => {
          const aliases = listScidAliases(channel, identity);
          return aliases.length > 0 && channel.id !== "0"
            ? [{ base_scid: channel.id, aliases }]
            : [];
        }),
      };
    },
    SubscribeChannelEvents(_request, call) {
      const events = getServices().streams.channels.subscribe(call.signal);
      return hasChange(release, "channelUpdateEvents") ? events : withoutUpdates(events);
    },
    async LookupHtlcResolution({ chan_id, htlc_index }) {
      const { finalHtlcs } = getServices();
      if (finalHtlcs === undefined) throw new LndError("htlcLookupOff");
      const resolution = await finalHtlcs.find(chan_id, htlc_index);
      if (resolution === undefined) throw new LndError("htlcUnknown");
      return resolution;
    },
  };
}

/** Drops CHANNEL_UPDATE events, which lnd 0.21 introduced and older clients cannot handle. */
async function* withoutUpdates(events: AsyncIterable<lnd.ChannelEventUpdateInput>) {
  for await (const event of events) if (event.type !== "CHANNEL_UPDATE") yield event;
}

/** Returns the node's open channels. */
export function listOpenChannels({ ledger, identity }: NodeServices): readonly Channel[] {
  return (
    ledger?.channelsOf(identity).filter((channel) => channel.statusFor(identity) === "open") ?? []
  );
}

/** Builds the ChannelBalance response. Mirrors: lnd rpcserver ChannelBalance. */
function describeBalance(services: NodeServices): lnd.ChannelBalanceResponseInput {
  const { identity } = services;
  const channels = listReportedChannels(services);
  services.collector.reports.noteBalanceRead();
  const open = channels.filter((channel) => channel.statusFor(identity) === "open");
  const pending = channels.filter((channel) => channel.statusFor(identity) === "pending");
  const amount = (channels: readonly Channel[], getMsat: (channel: Channel) => bigint) => {
    const msat = channels.reduce((total, channel) => total + getMsat(channel), 0n);
    return { sat: String(msat / 1000n), msat: String(msat) };
  };
  const localMsat = (channel: Channel) => channel.balanceOf(identity);
  const remoteMsat = (channel: Channel) => channel.balanceOf(channel.peerOf(identity));
  const pendingHtlcMsat = (isOutgoing: boolean) => (channel: Channel) =>
    channel.htlcs
      .filter(({ from }) => (from === identity) === isOutgoing)
      .reduce((total, { amountMsat }) => total + amountMsat, 0n);
  const local = amount(open, localMsat);
  const pendingLocal = amount(pending, localMsat);
  const emptyCustomData = [open, pending].flatMap(({ length }) => [
    length,
    ...Array(length).fill(0),
  ]);
  return {
    balance: local.sat,
    pending_open_balance: pendingLocal.sat,
    local_balance: local,
    remote_balance: amount(open, remoteMsat),
    unsettled_local_balance: amount(open, pendingHtlcMsat(false)),
    unsettled_remote_balance: amount(open, pendingHtlcMsat(true)),
    pending_open_local_balance: pendingLocal,
    pending_open_remote_balance: amount(pending, remoteMsat),
    custom_channel_data: Buffer.from(emptyCustomData),
  };
}

async function listClosed(
  { ledger, identity }: NodeServices,
  request: lnd.ClosedChannelsRequest,
): Promise<readonly lnd.ChannelCloseSummaryInput[]> {
  if (ledger === undefined) return [];
  const filters = {
    COOPERATIVE_CLOSE: request.cooperative,
    LOCAL_FORCE_CLOSE: request.local_force,
    REMOTE_FORCE_CLOSE: request.remote_force,
    ABANDONED: request.abandoned,
  } as const;
  // The simulation never closes a channel by a breach or a canceled funding, so those two filters
  // match nothing.
  const isUnfiltered = ![
    ...Object.values(filters),
    request.breach,
    request.funding_canceled,
  ].includes(true);
  const found = ledger
    .channelsOf(identity)
    .filter((channel) => channel.isResolvedFor(identity))
    .concat(ledger.channels.filter(({ abandonedAt }) => abandonedAt.has(identity)))
    .filter((channel) => isUnfiltered || filters[getCloseType(channel, identity)])
    .sort((a, b) => getCloseHeight(a, identity) - getCloseHeight(b, identity));
  return mapInTurns(found, (channel) => describeClosed(channel, { ledger, identity }));
}
