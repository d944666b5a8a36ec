import type * as lnd from "@leaderlab/proto/lnd";
import type { Call, MessageMapper } from "@leaderlab/rpc";
import { readHex } from "../encoding/read-hex.ts";
import { LndError } from "../errors/index.ts";
import { parseMacaroon } from "../macaroon/macaroon.ts";
import type { MiddlewareClient } from "./middleware-client.ts";

/**
 * Passes a call's messages to each middleware that is read-only, or whose custom caveat is in the
 * call's macaroon. Every such middleware can reject a message, and those with a caveat can also
 * replace it. Rejects if a middleware denies a stream.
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
  const messageInfo = { method_full_uri: method.path, stream_rpc: method.kind !== "unary" };

  /** Sends an intercept request to one middleware, and resolves with its replacement, if any. */
  async function sendTo(client: MiddlewareClient, request: lnd.RPCMiddlewareRequestInput) {
    const { read_only_mode: isReadOnly, custom_macaroon_caveat_name: name } = client.registration;
    const prefix = `lnd-custom ${name}`;
    if (!isReadOnly && !caveats.some((caveat) => caveat.startsWith(prefix))) return undefined;
    const custom_caveat_condition = caveats
      .find((caveat) => caveat.startsWith(`${prefix} `))
      ?.slice(prefix.length + 1);
    const feedback = await client.intercept({
      ...request,
      request_id,
      raw_macaroon,
      custom_caveat_condition,
    });
    return feedback.replace_response && !isReadOnly ? feedback.replacement_serialized : undefined;
  }

  async function interceptMessage(
    direction: "request" | "response",
    type_name: string,
    original: Buffer,
  ) {
    let serialized = original;
    for (const client of clients.values()) {
      const message = { ...messageInfo, type_name, serialized, is_error: type_name === "error" };
      serialized = (await sendTo(client, { [direction]: message, metadata_pairs })) ?? serialized;
    }
    return serialized;
  }

  if (messageInfo.stream_rpc) {
    for (const client of clients.values())
      await sendTo(client, { stream_auth: { method_full_uri: method.path } });
  }
  return {
    request: async (message) =>
      decodeWith(
        method.decodeRequest,
        await interceptMessage("request", method.requestType, method.encodeRequest(message)),
      ),
    response: async (message) =>
      decodeWith(
        method.decodeResponse,
        await interceptMessage("response", method.responseType, method.encodeResponse(message)),
      ),
    async error(error) {
      const original = Buffer.from(error.message);
      const text = await interceptMessage("response", "error", original);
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
