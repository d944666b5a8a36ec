import { existsSync } from "node:fs";
import { join } from "node:path";
import { type DatabaseReader, readDatabase } from "@leaderlab/bbolt";
import { readDatabaseFile } from "@leaderlab/files";
import { errorMessage } from "../../common/log.ts";
import { decodeBuckets, type RestoredState } from "./decode-buckets.ts";
import { lastLogIndex } from "./last-wal-index.ts";
import { rethrowHeapLimit, StateFileError } from "./state-file-error.ts";

/** Returns whether a data directory was written by a real etcd or by `etcdutl snapshot restore`. */
export function hasMemberFolder(dataDir: string): boolean {
  return existsSync(join(dataDir, "member"));
}

/**
 * Loads the state of a stopped real etcd, without modifying its data directory. Rejects with
 * StateFileError if the database is missing or corrupt. It also rejects if the write-ahead log is
 * ahead of the database, because the log is not replayed and those writes would be lost.
 */
export async function loadMemberFolder(dataDir: string): Promise<RestoredState> {
  const member = join(dataDir, "member");
  const path = join(member, "snap", "db");
  try {
    const logIndex = await lastLogIndex(join(member, "wal"));
    const database = readDatabase(readDatabaseFile(path));
    assertSupportedVersion(database);
    const restored = decodeBuckets(database);
    if (logIndex <= restored.raftIndex) return restored;
  } catch (error) {
    rethrowHeapLimit(path, error);
    const reason = errorMessage(error);
    throw new StateFileError(
      `${member} belongs to a real etcd, but its database cannot be read: ${reason}. It was left as it is; ` +
        "choose another --data-dir, or move it away to start empty",
    );
  }
  throw new StateFileError(
    `${member} belongs to a real etcd that still runs or was killed: its log has changes that its database lacks. ` +
      "Start it once more and stop it with Ctrl-C, or choose another --data-dir",
  );
}

/**
 * Rejects databases from before etcd 3.5, whose consistent index is unreliable. They have no `term`
 * key.
 */
function assertSupportedVersion(database: DatabaseReader): void {
  for (const { key } of database.entries("meta"))
    if (Buffer.from(key).toString() === "term") return;
  throw new Error(
    "it was written by an etcd before 3.5. Start an etcd 3.5 or 3.6 with it once and stop it with Ctrl-C",
  );
}
