import { RpcError } from "../routing/status.ts";

/** The length of each `grpc-timeout` unit in milliseconds. */
export const timeoutUnitsMs: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/**
 * Parses a `Grpc-Timeout` header such as `300m` or `5S` into milliseconds, which may be negative.
 * Returns undefined for an empty or zero timeout. Throws INVALID_ARGUMENT. Mirrors: grpc-gateway
 * runtime timeoutDecode.
 */
export function parseGrpcTimeout(text: string): number | undefined {
  if (text === "") return undefined;
  const [, digits, unit = ""] = /^([+-]?\d+)([HMSmun])$/.exec(text) ?? [];
  if (digits === undefined) throw new RpcError("INVALID_ARGUMENT", `invalid grpc-timeout: ${text}`);
  return Number(digits) * (timeoutUnitsMs[unit] ?? 0) || undefined;
}

/** Returns the error for a missed deadline. Mirrors: Go context.DeadlineExceeded. */
export function deadlineExceeded(): RpcError {
  return new RpcError("DEADLINE_EXCEEDED", "context deadline exceeded");
}
