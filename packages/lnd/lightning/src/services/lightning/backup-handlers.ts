import { mapInTurns } from "@leaderlab/clock";
import { LndError, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { unpackBackups } from "../../backup/unpack-backups.ts";
import { formatChannelPoint } from "../../chain/channel-point.ts";
import { getChannelPoint, toChannelPointMessage } from "../../channels/describe-channel.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { type HandlerDeps, type LightningHandlers, requireStarted } from "../handler-deps.ts";

/** Returns the handlers for static channel backups. */
export function backupHandlers(deps: HandlerDeps): LightningHandlers {
  const { getServices } = deps;
  return {
    ExportAllChannelBackups: () => describeBackup(getServices()),
    ExportChannelBackup({ chan_point }) {
      if (chan_point === null) throw new LndError("hashLength", 0);
      const point = formatChannelPoint(chan_point);
      const found = getServices()
        .backup.channels()
        .find((channel) => getChannelPoint(channel) === point);
      if (found === undefined) throw new LndError("targetChannelNotFound");
      return {
        chan_point,
        chan_backup: getServices().backup.encrypt(found),
      };
    },
    VerifyChanBackup({ single_chan_backups: singles, multi_chan_backup: multi }) {
      const { backup } = getServices();
      if (singles && multi) throw new LndError("twoBackups");
      if (multi)
        return {
          chan_points: wrapError("invalidMultiBackup", () =>
            backup.decrypt(multi.multi_chan_backup, "multi"),
          ),
        };
      if (singles === null) throw new LndError("noBackup");
      const [single, other] = singles.chan_backups;
      if (single === undefined || other !== undefined) throw new LndError("severalSingles");
      return {
        chan_points: wrapError("invalidSingleBackup", () =>
          backup.decrypt(single.chan_backup, "single"),
        ),
      };
    },
    async RestoreChannelBackups({ chan_backups: singles, multi_chan_backup: multi }) {
      const { backup, ledger, identity } = requireStarted(deps);
      const points = unpackBackups(backup, {
        singles: singles?.chan_backups.map(({ chan_backup }) => chan_backup) ?? [],
        multi,
      });
      const channels = points.map((point) => {
        const channel = ledger?.channelAt(point);
        if (channel === undefined)
          throw new LndError(
            "notSimulated",
            `restoring ${point}, a channel from outside this lab,`,
          );
        return channel;
      });
      const restored = await mapInTurns(channels, (channel) =>
        ledger?.restoreChannel(channel, identity),
      );
      return { num_restored: restored.filter(Boolean).length };
    },
    async *SubscribeChannelBackups(_request, call) {
      for await (const _change of getServices().streams.backups.subscribe(call.signal)) {
        yield describeBackup(getServices());
      }
    },
  };
}

async function describeBackup(services: NodeServices): Promise<lnd.ChanBackupSnapshotInput> {
  const { backup } = services;
  const channels = backup.channels();
  const singles = await mapInTurns(channels, (channel) => ({
    chan_point: toChannelPointMessage(channel),
    chan_backup: backup.encrypt(channel),
  }));
  return {
    single_chan_backups: { chan_backups: singles },
    multi_chan_backup: {
      chan_points: channels.map(toChannelPointMessage),
      multi_chan_backup: backup.encrypt(),
    },
  };
}
