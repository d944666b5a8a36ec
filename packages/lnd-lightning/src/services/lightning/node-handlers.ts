import type { Channel } from "@leaderlab/ledger";
import { DebugLevelError, LndError, servedSubsystems, versionText } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeNode } from "../../node/describe-node.ts";
import type { LightningHandlers, LightningParts } from "./lightning-parts.ts";

/** Calls about the node itself. */
export function nodeHandlers(parts: LightningParts): LightningHandlers {
  return {
    GetInfo: () => ({
      version: versionText(parts.release),
      ...describeNode(parts.facts()),
      ...countChannels(parts),
    }),
    // The simulated lnd writes no log file.
    GetDebugInfo: () => ({ config: parts.describeFlags(), log: [] }),
    GetRecoveryInfo: () => ({}),
    RegisterRPCMiddleware: (messages, call) => parts.middleware.register(messages, call.signal),
    StopDaemon() {
      parts.requestShutdown();
      return { status: "shutdown initiated, check logs for progress" };
    },
    DebugLevel({ show, level_spec }) {
      if (show) return { sub_systems: servedSubsystems.join(" ") };
      try {
        return { sub_systems: parts.logLevels.set(level_spec) };
      } catch (error) {
        if (!(error instanceof DebugLevelError)) throw error;
        throw new LndError("invalidDebugLevel", error.reason);
      }
    },
  };
}

/** What GetInfo says of channels and peers; a node without a ledger has none. */
function countChannels({ served, facts }: LightningParts): lnd.GetInfoResponseInput {
  const { ledger, identity } = served();
  if (ledger === undefined) return {};
  const own = ledger.channelsOf(identity);
  const count = (isMeant: (channel: Channel) => boolean) => own.filter(isMeant).length;
  return {
    num_pending_channels: count(({ status }) => status === "pending"),
    num_active_channels: count(({ status, isActive }) => status === "open" && isActive),
    num_inactive_channels: count(({ status, isActive }) => status === "open" && !isActive),
    num_peers: ledger.peers.of(identity).length,
    synced_to_graph: facts().isServing && ledger.peers.of(identity).length > 0,
  };
}
