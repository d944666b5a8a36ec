import type { Random } from "@leaderlab/clock";
import { goReadError } from "@leaderlab/golang";
import type { Channel, Ledger } from "@leaderlab/ledger";
import { type Files, LndError, type Log, type NodeKeys, startupTexts } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { xchacha20, xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { readChannelPoints, writeMulti, writeSingle } from "./backup-format.ts";

const nonceBytes = 24;
/** The key family that encrypts backups. */
const backupFamily = 7;

/** The node's static channel backups, encrypted like lnd's. */
export interface ChannelBackup {
  /** Returns the channels that are backed up. */
  channels(): readonly Channel[];
  /** Returns an encrypted backup of one channel, or of all channels if none is given. */
  encrypt(channel?: Channel): Buffer;
  /**
   * Decrypts a backup and returns its channel points. Throws an `LndError` unless it belongs to
   * this wallet.
   */
  decrypt(ciphertext: Buffer, kind: "single" | "multi"): readonly string[];
  /** Returns whether a backup belongs to this wallet. */
  belongsToWallet(ciphertext: Buffer): boolean;
}

/**
 * Creates a wallet's channel backups. Mirrors: lnd chanbackup Multi.PackToWriter,
 * encryptPayloadToWriter.
 */
export function createChannelBackup(
  keys: NodeKeys,
  random: Pick<Random, "nextBytes">,
  ledger?: Ledger,
): ChannelBackup {
  const key = deriveBackupKey(keys);
  const identity = keys.identity.toString("hex");
  const channels = () =>
    ledger?.channelsOf(identity).filter(({ status }) => status !== "closed") ?? [];
  const write = (selected: readonly Channel[]) =>
    ledger ? selected.map((channel) => writeSingle(channel, identity, ledger)) : [];
  const tryDecrypt = (ciphertext: Buffer) => {
    const nonce = ciphertext.subarray(0, nonceBytes);
    try {
      return Buffer.from(
        xchacha20poly1305(key, nonce, nonce).decrypt(ciphertext.subarray(nonceBytes)),
      );
    } catch {
      return undefined;
    }
  };
  return {
    channels,
    encrypt(channel) {
      const plaintext = channel ? Buffer.concat(write([channel])) : writeMulti(write(channels()));
      const nonce = random.nextBytes(nonceBytes);
      return Buffer.concat([nonce, xchacha20poly1305(key, nonce, nonce).encrypt(plaintext)]);
    },
    decrypt(ciphertext, kind) {
      if (ciphertext.length < nonceBytes) throw new LndError("backupTooShort", nonceBytes);
      const plaintext = tryDecrypt(ciphertext);
      if (plaintext === undefined) throw new LndError("foreignBackup");
      return readChannelPoints(plaintext, kind);
    },
    belongsToWallet: (ciphertext) => tryDecrypt(ciphertext) !== undefined,
  };
}

function deriveBackupKey(keys: NodeKeys): Buffer {
  return sha256(keys.familyPublicKey(backupFamily, 0));
}

/**
 * Whether a file is this wallet's multi-channel backup, even if its end is missing. It checks that
 * the first bytes decrypt to version 0 and a plausible number of channels.
 */
export function isBackupOfWallet(keys: NodeKeys, file: Buffer): boolean {
  const [nonce, header] = [file.subarray(0, nonceBytes), file.subarray(nonceBytes, nonceBytes + 4)];
  if (header.length < 4) return false;
  // Block 0 of the key stream is the Poly1305 key.
  const plaintext = xchacha20(deriveBackupKey(keys), nonce, header, undefined, 1);
  return Buffer.from(plaintext).readUInt32BE() < 16;
}

/**
 * Rewrites the backup file after each channel change until the node stops. Logs failures and never
 * rejects.
 */
export async function keepBackupFileUpdated(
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
 * Rewrites the backup file, as lnd does when its server starts. Throws lnd's fatal error if the
 * existing file belongs to another wallet. Mirrors: lnd chanbackup.SubSwapper.
 */
export function refreshBackupFile(
  files: Pick<Files, "read" | "replace">,
  path: string,
  backup: ChannelBackup,
): void {
  const existing = readIfExists(files, path);
  if (existing !== undefined && !backup.belongsToWallet(existing))
    throw new Error(startupTexts.foreignBackup);
  files.replace(path, backup.encrypt(), 0o644);
}

/** The dependencies of `backUpChannelsAtStop`. */
export interface BackupAtStopDeps {
  readonly reads: {
    fetchChannels(): Promise<void>;
    fetchBackupKeys(): Promise<void>;
  };
  readonly log: Log;
  /** Writes the backup file. */
  refresh(): void;
}

/**
 * Reads the channels and rewrites the backup file, as lnd does when its server stops. If the
 * database is unreachable, this blocks until it times out: 30 seconds with etcd. Never rejects.
 *
 * Mirrors: lnd server.Stop.
 */
export async function backUpChannelsAtStop({
  reads,
  log,
  refresh,
}: BackupAtStopDeps): Promise<void> {
  try {
    await reads.fetchChannels();
  } catch (error) {
    log("WRN", "SRVR", `failed to fetch channel states: ${(error as Error).message}`);
    return;
  }
  try {
    await reads.fetchBackupKeys();
    refresh();
  } catch {
    // The database or the disk failed, or the file belongs to another wallet.
    log("WRN", "SRVR", "Manual update of channel backup failed");
  }
}

function readIfExists(files: Pick<Files, "read">, path: string): Buffer | undefined {
  try {
    return files.read(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    const reason = `unable to refresh backup file: ${goReadError(path, error)}`;
    throw new Error(startupTexts.serverStart(reason), { cause: error });
  }
}
