import { partsInTurns } from "@leaderlab/clock";
import { type Ledger, LedgerError } from "@leaderlab/ledger";
import { addressMethods } from "./methods/address-methods.ts";
import { chainMethods } from "./methods/chain-methods.ts";
import type { CallContext, Handlers } from "./methods/handlers.ts";
import { mempoolMethods } from "./methods/mempool-methods.ts";
import { miningMethods } from "./methods/mining-methods.ts";
import { sendMethods } from "./methods/send-methods.ts";
import { walletMethods } from "./methods/wallet-methods.ts";
import { bindArguments, type Params } from "./protocol/arguments.ts";
import { formatJson, isJsonObject, parseJson } from "./protocol/json.ts";
import { errorCodes, RpcError } from "./protocol/rpc-error.ts";
import { isMethodName, type MethodName } from "./protocol/signatures.ts";
import { Wallets } from "./wallet/wallets.ts";

/** The status and body of an HTTP response. */
export interface HttpReply {
  readonly status: number;
  readonly body: string;
}

/** Answers the body of a request. `walletName` is the NAME in a path `/wallet/NAME`. */
export type JsonRpcHandler = (body: string, walletName?: string) => Promise<HttpReply>;

const handlers: Handlers = {
  ...chainMethods,
  ...mempoolMethods,
  ...miningMethods,
  ...walletMethods,
  ...addressMethods,
  ...sendMethods,
};
const maxBatchSize = 10_000;
const maxResponseLength = 256 * 1024 * 1024;
const httpStatusByCode: Readonly<Record<number, number>> = {
  [errorCodes.invalidRequest]: 400,
  [errorCodes.methodNotFound]: 404,
};
const noContent: HttpReply = { status: 204, body: "" };

/** Creates the JSON-RPC 1.0 and 2.0 interface of a ledger. Mirrors: Bitcoin Core HTTPReq_JSONRPC. */
export function createJsonRpc(ledger: Ledger, onCall?: CallContext["onCall"]): JsonRpcHandler {
  const state = { ledger, wallets: new Wallets(ledger), addedNodes: new Set<string>() };
  return async (body, walletName) => {
    const context = { ...state, walletName, onCall };
    let request: unknown;
    try {
      request = parseJson(body);
    } catch {
      return reject(new RpcError("parseError", "Parse error"));
    }
    if (Array.isArray(request)) return answerBatch(request, context);
    if (isJsonObject(request)) return answer(request, context);
    return reject(new RpcError("parseError", "Top-level object parse error"));
  };
}

async function answerBatch(requests: readonly unknown[], context: CallContext): Promise<HttpReply> {
  if (requests.length > maxBatchSize) {
    return reject(
      new RpcError(
        "invalidRequest",
        `A batch may have at most ${maxBatchSize} requests. Split it.`,
      ),
    );
  }
  const bodies: string[] = [];
  let length = 0;
  for await (const part of partsInTurns(requests)) {
    for (const request of part) {
      const { body } = await answer(request, context);
      length += body.length;
      if (length > maxResponseLength)
        return reject(new RpcError("misc", "The response is too large. Split the batch."));
      if (body !== "") bodies.push(body.trimEnd());
    }
  }
  const hasOnlyNotifications = bodies.length === 0 && requests.length > 0;
  return hasOnlyNotifications ? noContent : { status: 200, body: `[${bodies.join(",")}]\n` };
}

/** What a reply repeats from its request. */
interface Envelope {
  /** Undefined if the request has none. In version 2, that makes it a notification. */
  readonly id: unknown;
  readonly isVersion2: boolean;
}

async function answer(request: unknown, context: CallContext): Promise<HttpReply> {
  if (!isJsonObject(request))
    return reject(new RpcError("invalidRequest", "Invalid Request object"));
  const { id, jsonrpc, method, params } = request;
  const envelope = { id, isVersion2: jsonrpc === "2.0" };
  const problem = findProblem(request);
  if (problem !== undefined) return reject(new RpcError("invalidRequest", problem), envelope);
  let reply: HttpReply;
  try {
    const result = (await call(method as string, (params ?? []) as Params, context)) ?? null;
    reply = { status: 200, body: formatReply({ result }, envelope) };
  } catch (error) {
    const known = toRpcError(error as Error);
    // Version 2 reports a method's error in the body only, not in the HTTP status.
    reply = { ...reject(known, envelope), ...(envelope.isVersion2 && { status: 200 }) };
  }
  const isNotification = envelope.isVersion2 && id === undefined;
  return isNotification ? noContent : reply;
}

/** The ledger's refusals of what it does not simulate get the code of `notSimulated`. */
function toRpcError(error: Error): RpcError {
  if (error instanceof RpcError) return error;
  const reasons = ["channelReorg", "channelReplaced", "sweepLeftOut", "linkedDeposit"];
  const isUnsimulated = error instanceof LedgerError && reasons.includes(error.reason);
  return new RpcError(isUnsimulated ? "invalidParameter" : "misc", error.message);
}

/** Mirrors: Bitcoin Core JSONRPCRequest::parse. */
function findProblem({
  jsonrpc = null,
  method = null,
  params = null,
}: Readonly<Record<string, unknown>>): string | undefined {
  if (jsonrpc !== null && typeof jsonrpc !== "string") return "jsonrpc field must be a string";
  if (jsonrpc !== null && jsonrpc !== "1.0" && jsonrpc !== "2.0")
    return "JSON-RPC version not supported";
  if (method === null) return "Missing method";
  if (typeof method !== "string") return "Method must be a string";
  const hasValidParams = params === null || Array.isArray(params) || isJsonObject(params);
  return hasValidParams ? undefined : "Params must be an array or object";
}

function call(method: string, params: Params, context: CallContext): unknown {
  context.onCall?.(method);
  if (isMethodName(method)) return callHandler(method, params, context);
  throw new RpcError(
    "methodNotFound",
    `Method not found: leaderlab does not simulate ${method}. "help" lists the methods that it does.`,
  );
}

function callHandler<M extends MethodName>(method: M, params: Params, context: CallContext) {
  return handlers[method](bindArguments(method, params), context);
}

function reject(
  { code, message }: RpcError,
  envelope: Envelope = { id: null, isVersion2: false },
): HttpReply {
  const status = httpStatusByCode[code] ?? 500;
  return { status, body: formatReply({ error: { code, message } }, envelope) };
}

function formatReply(outcome: object, { id, isVersion2 }: Envelope): string {
  const defaults = isVersion2 ? { jsonrpc: "2.0" } : { result: null, error: null };
  return `${formatJson({ ...defaults, ...outcome, id })}\n`;
}
