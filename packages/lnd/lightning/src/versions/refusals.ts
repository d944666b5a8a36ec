/** Recognizes the errors with which a real lnd says that it lacks a part of the API. */
import type { Call, RpcError } from "@leaderlab/rpc";

/** A method, route or JSON field that a client used, and that a real lnd said it does not have. */
export interface ApiRefusal {
  readonly kind: "method" | "route" | "field";
  /** For example `lnrpc.Lightning.SendPaymentSync`, `GET /v1/getinfo` or `POST /v1/invoices with "private"`. */
  readonly name: string;
  /** The full name of the method, unless leaderlab does not know it. */
  readonly method?: string;
  readonly count: number;
}

/** Go's protojson puts a space or a no-break space after `proto:`, depending on the build. */
const unknownField = /^proto:.*?unknown field ("[^"]{1,100}")/s;

/** Returns what a call's error says is missing, if anything. `field` is quoted as the client spelled it. */
export function readRefusal(
  transport: Call["transport"],
  { code, message }: Pick<RpcError, "code" | "message">,
): { readonly kind: ApiRefusal["kind"]; readonly field?: string } | undefined {
  if (transport !== "json") return code === "UNIMPLEMENTED" ? { kind: "method" } : undefined;
  // A handler's NOT_FOUND, such as for an unknown invoice, has a message of its own.
  if (code === "UNIMPLEMENTED" || (code === "NOT_FOUND" && message === "Not Found"))
    return { kind: "route" };
  const field = code === "INVALID_ARGUMENT" ? unknownField.exec(message)?.[1] : undefined;
  return field === undefined ? undefined : { kind: "field", field };
}
