import type { Etcd, WatchEvent } from "@leaderlab/etcd-core";
import type { EtcdVersion } from "../model/copy-event.ts";

/** In etcd, the range from "\0" to "\0" covers all keys. */
const allKeys = { key: "\0", rangeEnd: "\0" };

/** Reads etcd's history in-process, so that each work signal can be tagged with the exact state at its arrival. */
export class EtcdObserver {
  #core: Etcd | undefined;
  #version: EtcdVersion = { revision: 1, lockVersion: 0, usesLeases: false };

  /** Switches to the state machine of a newly started etcd. */
  attach(core: Etcd): void {
    this.readVersion();
    this.#core = core;
  }

  /** Returns etcd's current version. */
  readVersion(): EtcdVersion {
    const core = this.#core;
    if (core === undefined || core.revision <= this.#version.revision) return this.#version;
    const events = readHistory(core, this.#version.revision + 1);
    const changesLease = events.some(({ kv, prevKv }) => kv.lease !== (prevKv?.lease ?? 0n));
    const usesLeases = this.#version.usesLeases || changesLease;
    // A lock without a lease is released by deleting it.
    const mayReleaseLock = !usesLeases && events.some(({ type }) => type === "delete");
    // Compacted history could contain anything.
    const isHistoryMissing = events.at(-1)?.kv.modRevision !== core.revision;
    const mayChangeLock = changesLease || mayReleaseLock || isHistoryMissing;
    const lockVersion = this.#version.lockVersion + (mayChangeLock ? 1 : 0);
    this.#version = { revision: core.revision, lockVersion, usesLeases };
    return this.#version;
  }
}

function readHistory(core: Etcd, startRevision: number): readonly WatchEvent[] {
  const batches: (readonly WatchEvent[])[] = [];
  const stream = core.openWatchStream({ push: ({ events }) => batches.push(events) > 0 });
  stream.create({ ...allKeys, startRevision, prevKv: true });
  stream.close();
  return batches.flat();
}
