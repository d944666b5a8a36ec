import {
  addCaveat,
  bakeMacaroon,
  type Permission,
  parseMacaroon,
  rootKeyBytes,
  serialiseMacaroon,
} from "@leaderlab/lnd-node/macaroon";
import * as lnd from "@leaderlab/proto/lnd";
import { parseHex } from "../core/argument.ts";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { expandPath, writeBytes } from "../core/files.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { buildCaveats } from "../core/macaroon-restrictions.ts";

/** `lncli bakemacaroon` */
export const runBakeMacaroon: CommandHandler = async (call) => {
  const { flags, args, terminal, showHelp } = call;
  if (args.length === 0) return showHelp();
  const permissions = args.map(parsePermission);
  const bakedBytes = flags.isSet("root_key")
    ? bakeOffline(call, permissions)
    : await bakeOnNode(call, permissions);
  const constrained = buildCaveats(flags, terminal.clock).reduce(
    addCaveat,
    parseMacaroon(bakedBytes),
  );
  const bytes = serialiseMacaroon(constrained);
  if (flags.string("save_to") === "") return terminal.out(`${bytes.toString("hex")}\n`);
  const path = expandPath(flags.string("save_to"), terminal);
  writeBytes(path, bytes, terminal);
  terminal.out(`Macaroon saved to ${path}\n`);
};

function parsePermission(text: string): Permission {
  const [entity, action, ...others] = text.split(":");
  if (entity === undefined || action === undefined || others.length > 0) {
    throw new LncliError(lncliTexts.unparsablePermission(text));
  }
  if (entity === "") throw new LncliError(lncliTexts.emptyEntity(text));
  if (action === "") throw new LncliError(lncliTexts.emptyAction(text));
  return { entity, action };
}

function bakeOffline(
  { flags, terminal }: CommandContext,
  permissions: readonly Permission[],
): Buffer {
  const rootKey = parseHex(flags.string("root_key"), lncliTexts.invalidRootKey);
  if (rootKey.length !== rootKeyBytes) {
    const reason = lncliTexts.bakedRootKeyLength(rootKeyBytes, rootKey.length);
    throw new LncliError(lncliTexts.bakingFailed(reason));
  }
  return bakeMacaroon({ rootKey, permissions, random: terminal.random });
}

async function bakeOnNode(
  { connection, flags, terminal }: CommandContext,
  permissions: readonly Permission[],
): Promise<Buffer> {
  const request = {
    permissions,
    root_key_id: String(flags.unsigned("root_key_id")),
    allow_external_permissions: flags.boolean("allow_external_permissions"),
  };
  const { BakeMacaroon } = lnd.lightning.methods;
  const { macaroon } = await connection.unary(BakeMacaroon, request, terminal.cancelOnSignal());
  return Buffer.from(macaroon, "hex");
}
