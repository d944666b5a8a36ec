import type { TimeLimit } from "@leaderlab/clock";
import {
  contenderKey,
  contenderPrefix,
  equalBytes,
  type KeyValue,
  type LeaseId,
  prefixEnd,
} from "@leaderlab/election-core";
import type { EtcdConnection } from "@leaderlab/lnd-node";
import { createMembers, type EtcdAccess } from "./watchdog-member.ts";

/**
 * Simulates the handover of examples/cluster/watchdog.sh for one node: once lnd is dead, its lease
 * is revoked. Like the script's lease file, this object outlives the node's processes.
 */
export class Handover {
  /** The lease of a dead lnd, until it is known to be gone. */
  #lease: LeaseId | undefined;
  /** The last lease whose revocation was sent and has not failed. */
  #revokedLease: LeaseId | undefined;
  #attempt = new AbortController();

  /** Whether the deletion of this lease's key is the handover's doing. `lease` is hexadecimal. */
  hasRevoked(lease: string): boolean {
    return this.#revokedLease?.toString(16) === lease;
  }

  /** Records the lease of a process that has exited. */
  record(lease: LeaseId): void {
    this.#lease = lease;
  }

  /** Drops the record, which is not valid after a reboot. */
  forget(): void {
    this.#lease = undefined;
  }

  /** Ends the attempt in progress, as the death of the watchdog would. */
  cancel(): void {
    this.#attempt.abort();
  }

  /**
   * Revokes the recorded lease, if any. After a failure, it resolves with false, and the record
   * stays for the next attempt.
   */
  async revoke(access: EtcdAccess): Promise<boolean> {
    const lease = this.#lease;
    if (lease === undefined) return true;
    this.cancel();
    const attempt = new AbortController();
    this.#attempt = attempt;
    const members = createMembers(access, attempt.signal);
    const askAll = <T>(command: (client: EtcdConnection, limit: TimeLimit) => Promise<T>) =>
      Promise.any(members.map(async (member) => (await member.ask(command)) ?? Promise.reject()));
    const key = contenderPrefix(access.prefix);
    const range = { key, rangeEnd: prefixEnd(key) };
    try {
      const { kvs } = await askAll((client, { signal }) => client.get(range, signal));
      if (isNewestOfItsId(contenderKey(key, lease), kvs)) {
        this.#revokedLease = lease;
        await askAll((client, { signal }) => client.revoke(lease, signal).then(() => true));
      }
      this.forget();
      return true;
    } catch {
      if (!attempt.signal.aborted) this.#revokedLease = undefined;
      return false;
    } finally {
      attempt.abort();
    }
  }
}

/** Whether the key exists, and no later one has its ID. The script cannot tell such keys apart. */
function isNewestOfItsId(key: Uint8Array, kvs: readonly KeyValue[]): boolean {
  const own = kvs.find((kv) => equalBytes(kv.key, key));
  return (
    own !== undefined &&
    !kvs.some((kv) => equalBytes(kv.value, own.value) && kv.createRevision > own.createRevision)
  );
}
