import type * as lnd from "@leaderlab/proto/lnd";
import type { Call, MessageMapper } from "@leaderlab/rpc";
import { readHex } from "../encoding/read-hex.ts";
import { LndError } from "../errors/index.ts";
import { parseMacaroon } from "../macaroon/macaroon.ts";
import type { MiddlewareClient } from "./middleware-client.ts";

/**
 * Shows a call's messages to each middleware that is read-only or named by a caveat of the call's macaroon. Any of them
 * can refuse a message; the named ones can replace it. Rejects when one refuses to open a stream.
 */
export async function interceptCall(
  call: Call,
  request_id: number,
  clients: ReadonlyMap<string, MiddlewareClient>,
): Promise<MessageMapper> {
  const { method } = call;
  const raw_macaroon = readHex(call.metadata("macaroon")[0] ?? "");
  const caveats =
    raw_macaroon.length === 0
      ? []
      : parseMacaroon(raw_macaroon).caveats.map(({ id }) => id.toString());
  const metadata_pairs = Object.fromEntries(
    (call.metadataKeys?.() ?? []).map((key) => [key, { values: call.metadata(key) }]),
  );
  const about = { method_full_uri: method.path, stream_rpc: method.kind !== "unary" };

  /** Resolves with the replacement, if there is one. */
  async function ask(client: MiddlewareClient, question: lnd.RPCMiddlewareRequestInput) {
    const { read_only_mode: isReadOnly, custom_macaroon_caveat_name: name } = client.registration;
    const prefix = `lnd-custom ${name}`;
    if (!isReadOnly && !caveats.some((one) => one.startsWith(prefix))) return undefined;
    const custom_caveat_condition = caveats
      .find((one) => one.startsWith(`${prefix} `))
      ?.slice(prefix.length + 1);
    const feedback = await client.ask({
      ...question,
      request_id,
      raw_macaroon,
      custom_caveat_condition,
    });
    return feedback.replace_response && !isReadOnly ? feedback.replacement_serialized : undefined;
  }

  async function pass(direction: "request" | "response", type_name: string, original: Buffer) {
    let serialized = original;
    for (const client of clients.values()) {
      const message = { ...about, type_name, serialized, is_error: type_name === "error" };
      serialized = (await ask(client, { [direction]: message, metadata_pairs })) ?? serialized;
    }
    return serialized;
  }

  if (about.stream_rpc) {
    for (const client of clients.values())
      await ask(client, { stream_auth: { method_full_uri: method.path } });
  }
  return {
    request: async (message) =>
      decodeWith(
        method.decodeRequest,
        await pass("request", method.requestType, method.encodeRequest(message)),
      ),
    response: async (message) =>
      decodeWith(
        method.decodeResponse,
        await pass("response", method.responseType, method.encodeResponse(message)),
      ),
    async error(error) {
      const original = Buffer.from(error.message);
      const text = await pass("response", "error", original);
      return text === original ? error : new LndError("refusedValue", text.toString());
    },
  };
}

function decodeWith(decode: (bytes: Buffer) => unknown, bytes: Buffer): unknown {
  try {
    return decode(bytes);
  } catch (error) {
    throw new LndError("refusedValue", (error as Error).message);
  }
}
