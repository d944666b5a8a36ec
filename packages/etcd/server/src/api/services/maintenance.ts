import { EtcdError } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { type Awaitable, after, type Call, type Implementation, implement } from "@leaderlab/rpc";
import { alarmRequest, alarmText, wireAlarm } from "../../common/alarm-wire.ts";
import { version } from "../../common/version.ts";
import { toNumber } from "../../common/wire.ts";
import { backendHash } from "../../storage/backend/backend-hash.ts";
import {
  encodeBuckets,
  firstVersionWithStorageVersion,
} from "../../storage/backend/encode-buckets.ts";
import { encodeSnapshot } from "../../storage/backend/snapshot-file.ts";
import { snapshotPosition } from "../../storage/snapshot-position.ts";
import type { Store } from "../../storage/store.ts";
import { snapshotMessages } from "./snapshot-stream.ts";

/** Creates etcd's Maintenance service. */
export function createMaintenanceService(store: Store): Implementation {
  const { apply, write, core, header, consensus } = store;
  return implement(etcd.maintenance, {
    Alarm(message, call) {
      const request = alarmRequest(message);
      return after(
        write(call, (replica) => replica.alarm(request)),
        (alarms) => ({ header: header(core.revision), alarms: alarms.map(wireAlarm) }),
      );
    },
    Status: (_request, call) => apply(call, () => buildStatus(store)),
    Defragment(_request, call) {
      apply(call, () => core.defragment());
      return {};
    },
    HashKV(request, call) {
      const { hash, compactRevision, revision } = apply(call, () =>
        core.hashKv(toNumber(request.revision)),
      );
      return {
        header: header(core.revision),
        hash,
        compact_revision: compactRevision,
        hash_revision: revision,
      };
    },
    Hash(_request, call) {
      const state = apply(call, () => core.exportState());
      const buckets = encodeBuckets(state, snapshotPosition(store));
      return { header: header(state.revision), hash: backendHash(buckets) };
    },
    async *Snapshot(_request, call) {
      const state = apply(call, () => core.exportState());
      const { version: storageVersion } = state.clusterVersion;
      const reportedVersion = storageVersion < firstVersionWithStorageVersion ? "" : storageVersion;
      yield* snapshotMessages(encodeSnapshot(state, snapshotPosition(store)), reportedVersion);
    },
    MoveLeader: ({ targetID }, call) =>
      after(consensus.moveLeader(BigInt(targetID), call.signal), () => ({})),
    Downgrade(request, call) {
      const previousVersion = apply(call, () => core.clusterVersion.version);
      return after(downgrade(store, call, request), () => ({
        header: header(core.revision),
        version: previousVersion.replace(/\.0$/, ""),
      }));
    },
  });
}

function buildStatus({ core, header, consensus }: Store): etcd.StatusResponseInput {
  const { leaderId, commitIndex, appliedIndex, term, isLearner } = consensus.position;
  const leaderErrors = leaderId === 0n ? ["etcdserver: no leader"] : [];
  const { downgradeTarget, version: clusterVersion } = core.clusterVersion;
  return {
    header: header(core.revision),
    version,
    dbSize: core.sizeBytes,
    dbSizeInUse: core.sizeInUseBytes,
    dbSizeQuota: core.quotaBytes,
    storageVersion: clusterVersion,
    leader: leaderId.toString(),
    raftIndex: commitIndex,
    raftAppliedIndex: appliedIndex,
    raftTerm: term,
    isLearner,
    errors: [...leaderErrors, ...core.alarms.map(alarmText)],
    downgradeInfo:
      downgradeTarget === undefined ? {} : { enabled: true, targetVersion: downgradeTarget },
  };
}

function downgrade(
  { core, read, write }: Store,
  call: Call,
  { action, version: target }: etcd.DowngradeRequest,
): Awaitable<void> {
  if (action === "CANCEL") {
    return write(call, ({ clusterVersion }) => clusterVersion.cancelDowngrade());
  }
  if (action !== "VALIDATE" && action !== "ENABLE") throw new EtcdError("unknownMethod");
  try {
    core.clusterVersion.validateDowngrade(target);
  } catch (error) {
    // A malformed version needs no quorum to be rejected. The other errors depend on current state.
    if (!(error instanceof EtcdError) || error.reason === "badDowngradeVersion") throw error;
  }
  return action === "VALIDATE"
    ? read(call, ({ clusterVersion }) => clusterVersion.validateDowngrade(target))
    : write(call, ({ clusterVersion }) => clusterVersion.enableDowngrade(target), target.length);
}
