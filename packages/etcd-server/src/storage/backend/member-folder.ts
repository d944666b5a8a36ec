import { existsSync } from "node:fs";
import { join } from "node:path";
import { type DatabaseReader, readDatabase } from "@leaderlab/bbolt";
import { readDatabaseFile } from "@leaderlab/files";
import { errorMessage } from "../../common/log.ts";
import { decodeBuckets, type RestoredState } from "./decode-buckets.ts";
import { lastLogIndex } from "./log-end.ts";
import { refuseBeyondHeap, StateFileError } from "./state-file-error.ts";

/** Whether a data directory has the state of a real etcd: it was used by one, or `etcdutl snapshot restore` made it. */
export function hasMemberFolder(dataDir: string): boolean {
  return existsSync(join(dataDir, "member"));
}

/**
 * The state of a real etcd that was stopped. Nothing in its data directory is changed. Rejects with StateFileError when
 * the database is missing or damaged, and when the log has changes that the database lacks: the log's entries are not
 * read, and a state without them would have lost writes.
 */
export async function loadMemberFolder(dataDir: string): Promise<RestoredState> {
  const member = join(dataDir, "member");
  const path = join(member, "snap", "db");
  try {
    const logIndex = await lastLogIndex(join(member, "wal"));
    const database = readDatabase(readDatabaseFile(path));
    requireFullIndex(database);
    const restored = decodeBuckets(database);
    if (logIndex <= restored.raftIndex) return restored;
  } catch (error) {
    refuseBeyondHeap(path, error);
    const reason = errorMessage(error);
    throw new StateFileError(
      `${member} is a real etcd's, and its database cannot be read: ${reason}. It was left as it is; ` +
        "choose another --data-dir, or move it away to start empty",
    );
  }
  throw new StateFileError(
    `${member} is a real etcd's that still runs or was killed: its log has changes that its database lacks. ` +
      "Start it once more and stop it with Ctrl-C, or choose another --data-dir",
  );
}

/** Before 3.5, etcd did not store with each change which entry of the log it came from; since then it stores the term, too. */
function requireFullIndex(database: DatabaseReader): void {
  for (const { key } of database.entries("meta"))
    if (Buffer.from(key).toString() === "term") return;
  throw new Error(
    "it was written by an etcd before 3.5. Start an etcd 3.5 or 3.6 with it once and stop it with Ctrl-C",
  );
}
