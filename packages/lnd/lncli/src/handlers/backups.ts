import { lightning } from "@leaderlab/proto/lnd";
import { parseHex } from "../core/argument.ts";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { readBytes, writeBytes } from "../core/files.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson, printReply } from "../core/print-reply.ts";
import { callAndPrint } from "./call-and-print.ts";
import { parseChannelPoint } from "./chain-arguments.ts";

const { ExportChannelBackup, ExportAllChannelBackups, VerifyChanBackup, RestoreChannelBackups } =
  lightning.methods;

/** `lncli exportchanbackup` */
export const runExport: CommandHandler = async ({ flags, args, connection, terminal }) => {
  const point = flags.string("chan_point") || args[0];
  const file = flags.string("output_file");
  const signal = terminal.cancelOnSignal();
  if (point !== undefined) {
    const { chan_backup } = await connection.unary(
      ExportChannelBackup,
      { chan_point: parseChannelPoint(point) },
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
    const backup = readBackup(call);
    if (backup === undefined) return undefined;
    return "chan_backups" in backup
      ? { single_chan_backups: backup.chan_backups }
      : { multi_chan_backup: backup };
  },
);

/** `lncli restorechanbackup` */
export const runRestore = callAndPrint(() => RestoreChannelBackups, readBackup);

function readBackup({ flags, terminal, showHelp }: CommandContext) {
  const name = ["single_backup", "multi_backup", "single_file", "multi_file"].find((flag) =>
    flags.isSet(flag),
  );
  if (name === undefined) return showHelp();
  const bytes = name.endsWith("file")
    ? readBytes(flags.string(name), terminal, lncliTexts.unreadableBackup)
    : parseHex(flags.string(name), lncliTexts.unreadableBackup);
  return name.startsWith("multi")
    ? { multi_chan_backup: bytes }
    : { chan_backups: { chan_backups: [{ chan_backup: bytes }] } };
}
