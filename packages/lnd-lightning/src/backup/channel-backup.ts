import type { Random } from "@leaderlab/clock";
import type { Channel, Ledger } from "@leaderlab/ledger";
import {
  type Files,
  type KeyValueStore,
  LndError,
  type Log,
  type NodeKeys,
  startupTexts,
  viewBuckets,
} from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { readPoints, writeMulti, writeSingle } from "./backup-format.ts";

const nonceBytes = 24;
/** The family of the key that backups are encrypted with. */
const backupFamily = 7;

/** The node's static channel backups, encrypted like lnd's. */
export interface ChannelBackup {
  /** The channels that are backed up. */
  channels(): readonly Channel[];
  /** The backup of one channel, or of all. */
  seal(channel?: Channel): Buffer;
  /** The channel points in a backup. Throws LndError for bytes that are not a backup of this wallet. */
  open(sealed: Buffer, kind: "single" | "multi"): readonly string[];
  /** Whether bytes are a backup of this wallet. */
  isOwn(sealed: Buffer): boolean;
}

/** The backups of a wallet. Mirrors: lnd chanbackup Multi.PackToWriter, encryptPayloadToWriter. */
export function createChannelBackup(
  keys: NodeKeys,
  random: Pick<Random, "nextBytes">,
  ledger?: Ledger,
): ChannelBackup {
  const key = sha256(keys.ofFamily(backupFamily, 0));
  const identity = keys.identity.toString("hex");
  const channels = () =>
    ledger?.channelsOf(identity).filter(({ status }) => status !== "closed") ?? [];
  const write = (some: readonly Channel[]) =>
    ledger ? some.map((one) => writeSingle(one, identity, ledger)) : [];
  const decrypt = (sealed: Buffer) => {
    const nonce = sealed.subarray(0, nonceBytes);
    try {
      return Buffer.from(xchacha20poly1305(key, nonce, nonce).decrypt(sealed.subarray(nonceBytes)));
    } catch {
      return undefined;
    }
  };
  return {
    channels,
    seal(channel) {
      const plain = channel ? Buffer.concat(write([channel])) : writeMulti(write(channels()));
      const nonce = random.nextBytes(nonceBytes);
      return Buffer.concat([nonce, xchacha20poly1305(key, nonce, nonce).encrypt(plain)]);
    },
    open(sealed, kind) {
      if (sealed.length < nonceBytes) throw new LndError("backupTooShort", nonceBytes);
      const plain = decrypt(sealed);
      if (plain === undefined) throw new LndError("foreignBackup");
      return readPoints(plain, kind);
    },
    isOwn: (sealed) => decrypt(sealed) !== undefined,
  };
}

/** Writes the file after each change of the channels, until the node stops, also after a failed write. Never rejects. */
export async function keepBackupFile(
  changes: AsyncIterable<unknown>,
  refresh: () => void,
  log: Log,
): Promise<void> {
  const report = (error: unknown) => log("ERR", "CHBU", `unable to update backup file: ${error}`);
  try {
    for await (const _change of changes) {
      try {
        refresh();
      } catch (error) {
        report(error);
      }
    }
  } catch (error) {
    report(error);
  }
}

/**
 * Writes the backup's file again, as each lnd that starts serving does. Throws an Error with lnd's last words when the
 * file that is there belongs to another wallet: the folder has been used for one. Mirrors: lnd chanbackup.SubSwapper.
 */
export function refreshBackupFile(
  files: Pick<Files, "read" | "replace">,
  path: string,
  backup: ChannelBackup,
): void {
  const present = readIfThere(files, path);
  if (present !== undefined && !backup.isOwn(present)) throw new Error(startupTexts.foreignBackup);
  files.replace(path, backup.seal(), 0o644);
}

/** What a stopping node needs to back up its channels. */
export interface BackUpChannelsAtStopParts {
  readonly store: KeyValueStore;
  readonly log: Log;
  /** Writes the file. */
  refresh(): void;
}

/**
 * Reads the channels once more and writes the file again, as lnd does when its server stops. While the database is away
 * this takes as long as the database waits for an answer: 30 seconds with etcd. Never rejects.
 *
 * Mirrors: lnd server.Stop.
 */
export async function backUpChannelsAtStop({
  store,
  log,
  refresh,
}: BackUpChannelsAtStopParts): Promise<void> {
  const range = { from: "", to: "\xff", limit: 1 };
  try {
    await viewBuckets(store, (view) => view.scan(["channeldb", "open-chan-bucket"], range));
  } catch (error) {
    log("WRN", "SRVR", `failed to fetch channel states: ${(error as Error).message}`);
    return;
  }
  try {
    refresh();
  } catch {
    // Another wallet's file, which is why this node stops, or a full disk: the next start checks it again.
    log("WRN", "SRVR", "Manual update of channel backup failed");
  }
}

function readIfThere(files: Pick<Files, "read">, path: string): Buffer | undefined {
  try {
    return files.read(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}
