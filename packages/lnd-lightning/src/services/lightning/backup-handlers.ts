import { mapInTurns } from "@leaderlab/clock";
import { LndError, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { pointTextOf } from "../../chain/channel-point.ts";
import { pointBytes, pointOf } from "../../channels/describe-channel.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { type LightningHandlers, type LightningParts, started } from "./lightning-parts.ts";

/** Calls about channel backups, encrypted as lnd's. */
export function backupHandlers(parts: LightningParts): LightningHandlers {
  const { served } = parts;
  return {
    ExportAllChannelBackups: () => describeBackup(served()),
    ExportChannelBackup({ chan_point }) {
      const wanted = chan_point === null ? "" : pointTextOf(chan_point);
      const found = served()
        .backup.channels()
        .find((channel) => pointOf(channel) === wanted);
      if (found === undefined) throw new LndError("targetChannelNotFound");
      return { chan_point: pointBytes(found), chan_backup: served().backup.seal(found) };
    },
    VerifyChanBackup({ single_chan_backups: singles, multi_chan_backup: multi }) {
      const { backup } = served();
      if (singles && multi) throw new LndError("twoBackups");
      if (multi)
        return {
          chan_points: wrapError("invalidMultiBackup", () =>
            backup.open(multi.multi_chan_backup, "multi"),
          ),
        };
      if (singles === null) throw new LndError("noBackup");
      const [single, other] = singles.chan_backups;
      if (single === undefined || other !== undefined) throw new LndError("severalSingles");
      return {
        chan_points: wrapError("invalidSingleBackup", () =>
          backup.open(single.chan_backup, "single"),
        ),
      };
    },
    async RestoreChannelBackups({ chan_backups: singles, multi_chan_backup: multi }) {
      const { backup, ledger, identity } = started(parts);
      const points =
        multi === undefined
          ? wrapError("unpackSingles", () =>
              (singles?.chan_backups ?? []).flatMap(({ chan_backup }) =>
                backup.open(chan_backup, "single"),
              ),
            )
          : wrapError("unpackMulti", () => backup.open(multi, "multi"));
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
      for await (const _change of served().streams.backups.subscribe(call.signal)) {
        yield describeBackup(served());
      }
    },
  };
}

async function describeBackup(services: NodeServices): Promise<lnd.ChanBackupSnapshotInput> {
  const { backup } = services;
  const channels = backup.channels();
  const singles = await mapInTurns(channels, (channel) => ({
    chan_point: pointBytes(channel),
    chan_backup: backup.seal(channel),
  }));
  return {
    single_chan_backups: { chan_backups: singles },
    multi_chan_backup: {
      chan_points: channels.map(pointBytes),
      multi_chan_backup: backup.seal(),
    },
  };
}
