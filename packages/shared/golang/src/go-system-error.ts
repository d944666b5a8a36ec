import { goTexts, systemReasons } from "./go-texts.ts";

/** Returns Go's description of a system error. Other errors keep their own message. */
export function goErrorReason(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return systemReasons[errorCode(error) ?? ""] ?? error.message;
}

/** The name of a file operation in Go's error messages. */
export type GoFileAction = "open" | "read" | "write" | "remove";

/**
 * Formats a failed file operation: `open /x/tls.cert: permission denied`. Mirrors: Go fs.PathError.
 */
export function goFileError(action: GoFileAction, path: string, error: unknown): string {
  return goTexts.path(action, path, goErrorReason(error));
}

/**
 * Formats a failure to read a file. For a directory, Go's open succeeds and its read fails.
 * Mirrors: Go os.ReadFile.
 */
export function goReadError(path: string, error: unknown): string {
  return goFileError(errorCode(error) === "EISDIR" ? "read" : "open", path, error);
}

/**
 * Formats a failure to listen on an address such as `tcp 127.0.0.1:2379`. Mirrors: Go net.OpError
 * from net.Listen.
 */
export function goListenError(address: string, error: unknown): string {
  return goTexts.socket("listen", address, goTexts.systemCall("bind", goErrorReason(error)));
}

/**
 * Formats a failure to dial an address such as `unix /run/lnd.sock`. Mirrors: Go net.OpError from
 * net.Dial.
 */
export function goDialError(address: string, error: unknown): string {
  return goTexts.socket("dial", address, goTexts.systemCall("connect", goErrorReason(error)));
}

function errorCode(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}
