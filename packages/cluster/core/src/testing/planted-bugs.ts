import type { Etcd, Outbox, WatchResponse } from "@leaderlab/etcd-core";
import type { EtcdConnection } from "@leaderlab/lnd-node";
import type { PlantedBug } from "../invariants/planted-bug.ts";

const prefix = "cluster-leader/";

/** Deliberate bugs. A simulation sweep must detect each one and name the violated invariant. */
export const plantedBugs: readonly PlantedBug[] = [
  {
    name: "a lease that runs out leaves its keys behind",
    breaks: "leaderKeyHasLease",
    spoilEtcd: (core) =>
      withOverrides(core, {
        advance: (nowMs) => {
          const before = core.range({ key: prefix, rangeEnd: "cluster-leader0" }).kvs;
          core.advance(nowMs);
          for (const { key, value, lease } of before) {
            const isGone = core.range({ key, rangeEnd: "" }).kvs.length === 0;
            if (isGone && core.leaseRemainingMs(lease) === undefined) core.put({ key, value });
          }
        },
      }),
  },
  {
    name: "an answered keep-alive does not renew the lease",
    breaks: "leaseKept",
    spoilEtcd: (core) =>
      withOverrides(core, {
        leaseKeepAlive: (id) => Math.max(0, core.leaseTimeToLive(id, false).grantedTtlSeconds),
      }),
  },
  {
    name: "leases keep only what was left of them after a restart",
    breaks: "leaseKept",
    spoilEtcd: (core) =>
      withOverrides(core, {
        importState: (state) => {
          const leases = state.leases.map((lease) => ({ ...lease, remainingMs: 500 }));
          core.importState({ ...state, leases });
        },
      }),
  },
  {
    name: "the last write before a restart is lost",
    breaks: "acknowledgedWriteKept",
    spoilEtcd: (core) =>
      withOverrides(core, {
        exportState: () => {
          const state = core.exportState();
          const last = state.records.at(-1);
          if (last === undefined || state.revision < 10) return state;
          const lostRevision = last.record.modRevision;
          const records = state.records.filter(({ record }) => record.modRevision !== lostRevision);
          return { ...state, records, revision: lostRevision - 1 };
        },
      }),
  },
  {
    name: "a watch that is resumed misses the first event that it catches up with",
    breaks: "watchComplete",
    spoilEtcd: (core) =>
      withOverrides(core, {
        openWatchStream: (outbox) => core.openWatchStream(dropFirstCatchUp(core, outbox)),
      }),
  },
  {
    name: "a contender overlooks the one right before it",
    breaks: "electedInOrder",
    spoilConnection: (connection) =>
      withOverrides(connection, {
        async get(request, signal) {
          if (request.maxCreateRevision === undefined) return connection.get(request, signal);
          const found = await connection.get({ ...request, limit: 2 }, signal);
          return { ...found, kvs: found.kvs.slice(1) };
        },
      }),
  },
  {
    name: "a resignation deletes the keys of all",
    breaks: "ownKeyOnly",
    spoilConnection: (connection) =>
      withOverrides(connection, {
        txn(request, signal) {
          const [first] = request.success;
          if (first?.kind !== "deleteRange") return connection.txn(request, signal);
          const allKeys = { key: Buffer.from(prefix), rangeEnd: Buffer.from("cluster-leader0") };
          const success = [{ kind: "deleteRange", request: allKeys }] as const;
          return connection.txn({ ...request, success }, signal);
        },
      }),
  },
];

/** Drops the first response that carries events from before the watcher was created. */
function dropFirstCatchUp(core: Etcd, outbox: Outbox): Outbox {
  let createdAtRevision = 0;
  let hasDropped = false;
  return {
    push(response: WatchResponse) {
      if (response.created) createdAtRevision = core.revision;
      const isCatchUp = response.events.some(({ kv }) => kv.modRevision <= createdAtRevision);
      if (isCatchUp && !hasDropped) {
        hasDropped = true;
        return true;
      }
      return outbox.push(response);
    },
  };
}

/** Returns a proxy of `original` with some methods replaced. */
function withOverrides<T extends Etcd | EtcdConnection>(original: T, overrides: Partial<T>): T {
  return new Proxy(original, {
    get(target, name) {
      if (Object.hasOwn(overrides, name)) return overrides[name as keyof T];
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? (value.bind(target) as unknown) : value;
    },
  });
}
