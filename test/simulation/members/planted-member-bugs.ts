import type { ReplicatedEtcd } from "@leaderlab/etcd-core";
import {
  type PlantedBug,
  withMethods,
} from "../../../packages/etcd/member/src/testing/planted-bug.ts";

/** A planted bug, with the rule that it breaks and a seed that shows it. */
export interface PlantedMemberBug extends PlantedBug {
  readonly breaks: string;
  readonly seed: number;
}

/** Bugs that real raft implementations and their applications have had. */
export const plantedMemberBugs: readonly PlantedMemberBug[] = [
  {
    name: "a read is answered without asking whether the leader still leads",
    breaks: "linearizable",
    seed: 1,
    skipsReadIndex: true,
  },
  {
    name: "a new leader does not give the leases more time",
    breaks: "leases last their TTL",
    seed: 7,
    wrapStore: (store) => {
      const { leaseCounter } = store;
      const count = () => leaseCounter.count(-3000);
      return withMethods(store, { leaseCounter: withMethods(leaseCounter, { count }) });
    },
  },
  {
    name: "the last applied change is lost at a restart",
    breaks: "equal stores",
    seed: 1,
    corruptDisk(disk) {
      const { state } = disk;
      if (state === undefined) return;
      const records = state.records.filter(({ record }) => record.modRevision < state.revision);
      disk.state = { ...state, records, revision: state.revision - 1 };
    },
  },
  {
    name: "a member forgets at a restart whom it voted for",
    breaks: "one vote",
    seed: 1,
    corruptDisk: ({ log }) => log.saveHardState({ ...log.hardState, vote: undefined }),
  },
  {
    name: "members apply entries before a quorum has them",
    breaks: "state machine safety",
    seed: 4,
    alterMessage: (message) =>
      message.kind === "append"
        ? { ...message, commit: message.index + message.entries.length }
        : message,
  },
  {
    name: "a watcher that is resumed misses the first change",
    breaks: "watches are complete",
    seed: 1,
    wrapStore: (store) =>
      withMethods<ReplicatedEtcd>(store, {
        openWatchStream(outbox) {
          const stream = store.openWatchStream(outbox);
          return withMethods(stream, {
            create: ({ startRevision = 0, ...request }) =>
              stream.create({ ...request, startRevision: startRevision + 1 }),
          });
        },
      }),
  },
];
