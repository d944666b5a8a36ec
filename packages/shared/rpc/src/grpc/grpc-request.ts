import { GoNumberError, goQuote, parseGoInteger } from "@leaderlab/golang";
import { RpcError } from "../routing/status.ts";
import { timeoutUnitsMs } from "./grpc-timeout.ts";

/** The parsed gRPC headers of a call, excluding metadata. */
export interface GrpcRequest {
  readonly contentType: string;
  /** The part after `application/grpc+` or `application/grpc;`, or an empty string. */
  readonly contentSubtype: string;
  /** The message compression, or an empty string for none. */
  readonly encoding: string;
  /** The client's timeout, if it set one. */
  readonly timeoutMs: number | undefined;
}

/** The error for invalid gRPC headers, with the HTTP status that grpc-go returns. */
export interface HeaderError {
  readonly status: 400 | 405 | 415;
  readonly error: RpcError;
}

/** Request headers in Node's representation. */
type Headers = Readonly<Record<string, string | readonly string[] | undefined>>;

const grpcContentType = "application/grpc";
const malformed = (reason: string): HeaderError => ({
  status: 400,
  error: new RpcError("INTERNAL", reason),
});

/**
 * Parses and validates a call's headers in the same order as grpc-go. Mirrors: grpc-go
 * http2Server.operateHeaders.
 */
export function readGrpcRequest(
  headers: Headers,
  rawHeaders: readonly string[],
): GrpcRequest | HeaderError {
  const contentType = String(headers["content-type"] ?? "");
  const contentSubtype = parseContentSubtype(contentType);
  if (contentSubtype === undefined) {
    const text = `invalid gRPC request content-type ${goQuote(contentType)}`;
    return { status: 415, error: new RpcError("INVALID_ARGUMENT", text) };
  }
  const timeout = headers["grpc-timeout"];
  const timeoutMs = timeout === undefined ? undefined : readTimeout(String(timeout));
  if (typeof timeoutMs === "string") return malformed(`malformed grpc-timeout: ${timeoutMs}`);
  const binaryError = validateBinaryHeaders(rawHeaders);
  if (binaryError !== undefined) return malformed(binaryError);
  const verb = headers[":method"];
  if (verb !== "POST") {
    const text = `Received a HEADERS frame with :method ${goQuote(String(verb))} which should be POST`;
    return { status: 405, error: new RpcError("INTERNAL", text) };
  }
  const encoding = String(headers["grpc-encoding"] ?? "");
  return { contentType, contentSubtype, encoding, timeoutMs };
}

/** Returns undefined for a non-gRPC content type. Mirrors: grpc-go grpcutil.ContentSubtype. */
function parseContentSubtype(contentType: string): string | undefined {
  if (contentType === grpcContentType) return "";
  if (!contentType.startsWith(grpcContentType)) return undefined;
  const separator = contentType[grpcContentType.length];
  if (separator !== "+" && separator !== ";") return undefined;
  return contentType.slice(grpcContentType.length + 1);
}

/** Returns the timeout in milliseconds, or an error message. Mirrors: grpc-go decodeTimeout. */
function readTimeout(text: string): number | string {
  if (text.length < 2) return `transport: timeout string is too short: ${goQuote(text)}`;
  if (text.length > 9) return `transport: timeout string is too long: ${goQuote(text)}`;
  const unitMs = timeoutUnitsMs[text.at(-1) ?? ""];
  if (unitMs === undefined) return `transport: timeout unit is not recognized: ${goQuote(text)}`;
  try {
    const digits = text.slice(0, -1);
    return Number(parseGoInteger(digits, { bits: 64, isSigned: false, anyBase: false })) * unitMs;
  } catch (error) {
    if (error instanceof GoNumberError) return error.message;
    throw error;
  }
}

/**
 * Returns the error message for the first binary header that is not valid base64. Padding is
 * optional.
 */
function validateBinaryHeaders(rawHeaders: readonly string[]): string | undefined {
  for (let at = 0; at + 1 < rawHeaders.length; at += 2) {
    const name = rawHeaders[at] ?? "";
    if (!name.endsWith("-bin")) continue;
    const value = rawHeaders[at + 1] ?? "";
    const invalidAt = findInvalidBase64(value);
    if (invalidAt === undefined) continue;
    const reason = `illegal base64 data at input byte ${invalidAt}`;
    return `malformed binary metadata ${goQuote(value)} in header ${goQuote(name)}: ${reason}`;
  }
  return undefined;
}

/**
 * Returns the offset at which Go's base64 decoder would fail, if any. Mirrors: grpc-go
 * decodeBinHeader.
 */
function findInvalidBase64(value: string): number | undefined {
  const isPadded = value.length % 4 === 0;
  const digits = isPadded ? value.replace(/={1,2}$/, "") : value;
  const invalidAt = digits.search(/[^A-Za-z0-9+/]/);
  if (invalidAt >= 0) return invalidAt;
  return digits.length % 4 === 1 ? digits.length - 1 : undefined;
}
