import { decodeMacaroonId, formatPermission, LndError } from "@leaderlab/lnd-node/macaroon";
import { parseHex } from "../core/argument.ts";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { expandPath, readBytes } from "../core/files.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { parse } from "./constrain-macaroon.ts";

const formatVersion = 2;
const idVersion = 3;

/** `lncli printmacaroon`, which works offline. */
export const runPrintMacaroon: CommandHandler = async (call) => {
  const { flags, args, terminal, showHelp } = call;
  if (args.length === 0 && flags.count === 0) return showHelp();
  const macaroon = parse(readMacaroonBytes(call), lncliTexts.undecodableMacaroon);
  if (macaroon.id[0] !== idVersion) {
    throw new LncliError(lncliTexts.invalidMacaroonVersion(macaroon.id.toString("hex")));
  }
  const { rootKeyId, permissions } = decodeId(macaroon.id);
  const caveats = macaroon.caveats.map(({ id }) => id.toString());
  const content = {
    version: formatVersion,
    location: macaroon.location,
    root_key_id: rootKeyId.toString(),
    permissions: permissions.map(formatPermission),
    caveats: caveats.length === 0 ? null : caveats,
  };
  terminal.out(`${escapeHtml(JSON.stringify(content, undefined, 4))}\n`);
};

function readMacaroonBytes({ flags, args, terminal }: CommandContext): Buffer {
  if (flags.isSet("macaroon_file")) {
    const path = expandPath(flags.string("macaroon_file"), terminal);
    return readBytes(path, terminal, (reason) => lncliTexts.unreadableMacaroonFile(path, reason));
  }
  const [hex] = args;
  if (hex === undefined) throw new LncliError(lncliTexts.macaroonMissing);
  return parseHex(hex, lncliTexts.invalidMacaroonHex);
}

function decodeId(id: Buffer) {
  try {
    return decodeMacaroonId(id);
  } catch (error) {
    if (!(error instanceof LndError)) throw error;
    throw new LncliError(lncliTexts.undecodableMacaroonId(error.message));
  }
}

/** Escapes HTML-sensitive characters in JSON, as Go does. */
function escapeHtml(json: string): string {
  const escapeCharacter = (character: string) =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return json.replace(/[<>&\u2028\u2029]/g, escapeCharacter);
}
