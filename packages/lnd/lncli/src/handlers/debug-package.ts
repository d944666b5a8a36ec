import { brotliCompressSync } from "node:zlib";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { lightning } from "@leaderlab/proto/lnd";
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { parseHex } from "../core/argument.ts";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { expandPath, writeBytes } from "../core/files.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { formatReply, printJson } from "../core/print-reply.ts";
import { wrapStatus } from "../core/rpc-status.ts";

const { methods } = lightning;
const keySeedBytes = 48;
const nonceBytes = 24;

/** `lncli encryptdebugpackage`, whose output the real `lncli decryptdebugpackage` reads. */
export const runEncryptDebugPackage: CommandHandler = async (call) => {
  const { flags, args, terminal } = call;
  if (args.length + flags.count === 0) return call.showHelp();
  const recipient = parseRecipient(flags.isSet("pubkey") ? flags.string("pubkey") : args[0]);
  const payload = brotliCompressSync(await collectReplies(call));
  const { secretKey, publicKey } = secp256k1.keygen(terminal.random.nextBytes(keySeedBytes));
  const key = sha256(secp256k1.getSharedSecret(secretKey, recipient, true));
  const nonce = terminal.random.nextBytes(nonceBytes);
  const ciphertext = xchacha20poly1305(key, nonce, nonce).encrypt(payload);
  const result = {
    ephemeral_public_key: Buffer.from(publicKey).toString("hex"),
    encrypted_payload: Buffer.concat([nonce, ciphertext]).toString("hex"),
  };
  if (!flags.isSet("output_file")) return printJson(terminal, result);
  const path = expandPath(flags.string("output_file"), terminal);
  writeBytes(path, Buffer.from(JSON.stringify(result)), terminal);
};

function parseRecipient(text = ""): Buffer {
  const key = parseHex(text, lncliTexts.undecodableRecipient);
  if (key.length !== 33 && key.length !== 65)
    throw new LncliError(lncliTexts.recipientLength(key.length));
  if (!secp256k1.utils.isValidPublicKey(key)) throw new LncliError(lncliTexts.invalidRecipient);
  return key;
}

async function collectReplies({ flags, connection, terminal }: CommandContext): Promise<string> {
  const signal = terminal.cancelOnSignal();
  async function get<T extends MethodTypes & { kind: "unary"; response: object }>(
    subject: string,
    method: MethodDefinition<T>,
    request: T["requestInput"] = {},
  ): Promise<string> {
    try {
      return formatReply(method.responseType, await connection.unary<T>(method, request, signal));
    } catch (error) {
      throw wrapStatus(
        `unable to collect debug package information: error getting ${subject}`,
        error,
      );
    }
  }
  const info = await get("info", methods.GetInfo);
  const debug = await get("debug info", methods.GetDebugInfo, {
    include_log: flags.boolean("include_log"),
  });
  // lncli includes the first two replies twice.
  const replies = [info, debug, info, debug, await get("network info", methods.GetNetworkInfo)];
  if (flags.boolean("peers"))
    replies.push(await get("peers", methods.ListPeers, { latest_error: true }));
  if (flags.boolean("onchain")) {
    replies.push(
      await get("unspent", methods.ListUnspent, { max_confs: 2 ** 31 - 1 }),
      await get("chain txns", methods.GetTransactions),
    );
  }
  if (flags.boolean("channels")) {
    replies.push(
      await get("channels", methods.ListChannels),
      await get("pending channels", methods.PendingChannels),
      await get("closed channels", methods.ClosedChannels),
    );
  }
  return replies.join("");
}
