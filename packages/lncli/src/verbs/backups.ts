import { lightning } from "@leaderlab/proto/lnd";
import { hexOf } from "../argument.ts";
import { LncliError, lncliTexts } from "../lncli-texts.ts";
import { readBytes, writeBytes } from "../macaroon-file.ts";
import { printJson, printReply } from "../print-reply.ts";
import type { RunVerb, VerbCall } from "../verb.ts";
import { callAndPrint } from "./call-and-print.ts";
import { pointOf } from "./chain-arguments.ts";

const { ExportChannelBackup, ExportAllChannelBackups, VerifyChanBackup, RestoreChannelBackups } =
  lightning.methods;

/** `lncli exportchanbackup` */
export const runExport: RunVerb = async ({ flags, rest, connection, terminal }) => {
  const point = flags.string("chan_point") || rest[0];
  const file = flags.string("output_file");
  const signal = terminal.cancelOnSignal();
  if (point !== undefined) {
    const { chan_backup } = await connection.unary(
      ExportChannelBackup,
      { chan_point: pointOf(point) },
      signal,
    );
    if (file !== "") return writeBytes(file, chan_backup, terminal);
    return printJson(terminal, { chan_point: point, chan_backup: chan_backup.toString("hex") });
  }
  if (!flags.boolean("all")) throw new LncliError(lncliTexts.noBackupChannel);
  const all = await connection.unary(ExportAllChannelBackups, {}, signal);
  if (file === "" || all.multi_chan_backup === null)
    return printReply(terminal, ExportAllChannelBackups.responseType, all);
  writeBytes(file, all.multi_chan_backup.multi_chan_backup, terminal);
};

/** `lncli verifychanbackup` */
export const runVerify = callAndPrint(
  () => VerifyChanBackup,
  (call) => {
    const backup = backupOf(call);
    if (backup === undefined) return undefined;
    return "chan_backups" in backup
      ? { single_chan_backups: backup.chan_backups }
      : { multi_chan_backup: backup };
  },
);

/** `lncli restorechanbackup` */
export const runRestore = callAndPrint(() => RestoreChannelBackups, backupOf);

function backupOf({ flags, terminal, showHelp }: VerbCall) {
  const name = ["single_backup", "multi_backup", "single_file", "multi_file"].find((one) =>
    flags.isSet(one),
  );
  if (name === undefined) return showHelp();
  const bytes = name.endsWith("file")
    ? readBytes(flags.string(name), terminal, lncliTexts.unreadableBackup)
    : hexOf(flags.string(name), lncliTexts.unreadableBackup);
  return name.startsWith("multi")
    ? { multi_chan_backup: bytes }
    : { chan_backups: { chan_backups: [{ chan_backup: bytes }] } };
}
