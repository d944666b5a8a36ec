import type { Channel } from "@leaderlab/ledger";
import { DebugLevelError, LndError, listSubsystems, versionText } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { listReportedChannels } from "../../node/channel-services.ts";
import { describeNode } from "../../node/describe-node.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/** Returns the handlers for node info, logging, middleware and shutdown. */
export function nodeHandlers(deps: HandlerDeps): LightningHandlers {
  return {
    async GetInfo() {
      // lnd reads its open channels, and then its pending ones.
      const { reads } = deps.getServices();
      await reads.fetchChannels();
      await reads.fetchChannels();
      return {
        version: versionText(deps.release),
        ...describeNode(deps.getNodeInfo()),
        ...countChannels(deps),
      };
    },
    GetDebugInfo: ({ include_log }) => ({
      config: deps.describeFlags(),
      // lnd splits its log file at newlines, which leaves an empty last line.
      log: include_log ? [...(deps.readLog?.() ?? []), ""] : [],
    }),
    GetRecoveryInfo: () => ({}),
    RegisterRPCMiddleware: (messages, call) => deps.middleware.register(messages, call.signal),
    StopDaemon() {
      deps.requestShutdown("stopRequest");
      return { status: "shutdown initiated, check logs for progress" };
    },
    DebugLevel({ show, level_spec }) {
      if (show) return { sub_systems: listSubsystems(deps.release).join(" ") };
      try {
        return { sub_systems: deps.logLevels.set(level_spec) };
      } catch (error) {
        if (!(error instanceof DebugLevelError)) throw error;
        throw new LndError("invalidDebugLevel", error.reason);
      }
    },
  };
}

/** Returns GetInfo's channel and peer counts. A node without a ledger has none. */
function countChannels({ getServices, getNodeInfo }: HandlerDeps): lnd.GetInfoResponseInput {
  const { ledger, identity, connections } = getServices();
  if (ledger === undefined) return {};
  const channels = listReportedChannels(getServices());
  const count = (predicate: (channel: Channel) => boolean) => channels.filter(predicate).length;
  return {
    num_pending_channels: count((channel) => channel.statusFor(identity) === "pending"),
    num_active_channels: count((channel) => channel.isActiveFor(identity)),
    num_inactive_channels: count(
      (channel) => channel.statusFor(identity) === "open" && !channel.isActiveFor(identity),
    ),
    num_peers: connections?.peers.length ?? 0,
    synced_to_graph: getNodeInfo().isServing && ledger.peers.hasHadPeer(identity),
  };
}
