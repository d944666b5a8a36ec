import {
  addCaveat,
  LndError,
  parseMacaroon,
  serialiseMacaroon,
} from "@leaderlab/lnd-node/macaroon";
import type { CommandHandler } from "../core/command.ts";
import { expandPath, readBytes, writeBytes } from "../core/files.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { buildCaveats } from "../core/macaroon-restrictions.ts";

/** `lncli constrainmacaroon` */
export const runConstrainMacaroon: CommandHandler = async ({ flags, args, terminal, showHelp }) => {
  const [from, to, ...others] = args;
  if (from === undefined || to === undefined || others.length > 0) return showHelp();
  const source = expandPath(from, terminal);
  const bytes = readBytes(source, terminal, (reason) =>
    lncliTexts.unreadableSource(source, reason),
  );
  const macaroon = parse(bytes, (reason) => lncliTexts.undecodableSource(source, reason));
  const constrained = buildCaveats(flags, terminal.clock).reduce(addCaveat, macaroon);
  const target = expandPath(to, terminal);
  writeBytes(target, serialiseMacaroon(constrained), terminal, (reason) =>
    lncliTexts.unwritableMacaroon(target, reason),
  );
  terminal.out(`Macaroon saved to ${target}\n`);
};

/** Parses a macaroon. On failure, throws an LncliError with the message from `formatError`. */
export function parse(bytes: Buffer, formatError: (reason: string) => string) {
  try {
    return parseMacaroon(bytes);
  } catch (error) {
    if (!(error instanceof LndError)) throw error;
    throw new LncliError(formatError(error.message));
  }
}
