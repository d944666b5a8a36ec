/** gRPC's status codes: https://grpc.github.io/grpc/core/md_doc_statuscodes.html */
export const statusCodes = {
  OK: 0,
  CANCELLED: 1,
  UNKNOWN: 2,
  INVALID_ARGUMENT: 3,
  DEADLINE_EXCEEDED: 4,
  NOT_FOUND: 5,
  ALREADY_EXISTS: 6,
  PERMISSION_DENIED: 7,
  RESOURCE_EXHAUSTED: 8,
  FAILED_PRECONDITION: 9,
  ABORTED: 10,
  OUT_OF_RANGE: 11,
  UNIMPLEMENTED: 12,
  INTERNAL: 13,
  UNAVAILABLE: 14,
  DATA_LOSS: 15,
  UNAUTHENTICATED: 16,
} as const;

/** A gRPC status code by its name. */
export type StatusCode = keyof typeof statusCodes;

const codeNames = new Map<number, StatusCode>(
  Object.entries(statusCodes).map(([name, number]) => [number, name as StatusCode]),
);

/** Returns the name of a status code, or UNKNOWN for an unknown number. */
export function codeName(number: number): StatusCode {
  return codeNames.get(number) ?? "UNKNOWN";
}

/** The HTTP status for a code. Mirrors: grpc-gateway runtime.HTTPStatusFromCode. */
export const httpStatus: { readonly [C in StatusCode]: number } = {
  OK: 200,
  CANCELLED: 499,
  UNKNOWN: 500,
  INVALID_ARGUMENT: 400,
  DEADLINE_EXCEEDED: 504,
  NOT_FOUND: 404,
  ALREADY_EXISTS: 409,
  PERMISSION_DENIED: 403,
  RESOURCE_EXHAUSTED: 429,
  FAILED_PRECONDITION: 400,
  ABORTED: 409,
  OUT_OF_RANGE: 400,
  UNIMPLEMENTED: 501,
  INTERNAL: 500,
  UNAVAILABLE: 503,
  DATA_LOSS: 500,
  UNAUTHENTICATED: 401,
};

/** A gRPC status as an error. Handlers throw it, and client calls reject with it. */
export class RpcError extends Error {
  override readonly name = "RpcError";
  readonly code: StatusCode;

  constructor(code: StatusCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** Returns grpc-go's error for a request that exceeds the server's size limit. */
export function messageTooLarge(bytes: number, maxBytes: number): RpcError {
  const text = `grpc: received message larger than max (${bytes} vs. ${maxBytes})`;
  return new RpcError("RESOURCE_EXHAUSTED", text);
}

/**
 * Converts a thrown value into an RpcError. An error whose `code` is a status name keeps its code
 * and message. Anything else is a bug, and becomes INTERNAL with its message hidden.
 */
export function toRpcError(thrown: unknown): RpcError {
  if (thrown instanceof RpcError) return thrown;
  if (thrown instanceof Error && "code" in thrown && isStatusCode(thrown.code)) {
    return new RpcError(thrown.code, thrown.message);
  }
  return new RpcError("INTERNAL", "internal error");
}

/** Whether an error carries a gRPC status, as opposed to being a bug. */
export function isExpected(thrown: unknown): boolean {
  if (thrown instanceof RpcError) return true;
  return thrown instanceof Error && "code" in thrown && isStatusCode(thrown.code);
}

function isStatusCode(value: unknown): value is StatusCode {
  return typeof value === "string" && Object.hasOwn(statusCodes, value);
}
