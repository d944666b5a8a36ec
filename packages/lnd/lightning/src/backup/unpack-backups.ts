import { type ChannelBackups, wrapError } from "@leaderlab/lnd-node";
import type { ChannelBackup } from "./channel-backup.ts";

/** Decrypts a client's backups and returns their channel points. Throws an `LndError` if one is invalid. */
export function unpackBackups(
  backup: ChannelBackup,
  { singles, multi }: ChannelBackups,
): readonly string[] {
  return [
    ...wrapError("unpackSingles", () =>
      singles.flatMap((bytes) => backup.decrypt(bytes, "single")),
    ),
    ...(multi ? wrapError("unpackMulti", () => backup.decrypt(multi, "multi")) : []),
  ];
}
