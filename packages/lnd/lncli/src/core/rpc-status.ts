import { RpcError, type StatusCode } from "@leaderlab/rpc";
import type { Command } from "./command.ts";
import { LncliError, lncliTexts, lndTexts } from "./lncli-texts.ts";

/** Formats a status as grpc-go does: `rpc error: code = Unknown desc = wallet not found`. */
export function describeStatus({ code, message }: RpcError): string {
  return lncliTexts.status(goCode(code), message);
}

/** Returns grpc-go's name for a status code, such as `DeadlineExceeded`. */
function goCode(code: StatusCode): string {
  if (code === "CANCELLED") return "Canceled";
  if (code === "OK") return code;
  return code
    .split("_")
    .map((word) => `${word.charAt(0)}${word.slice(1).toLowerCase()}`)
    .join("");
}

/** Prefixes an error with the action that failed. As in grpc-go, the status code is kept. */
export function wrapStatus(prefix: string, error: unknown): unknown {
  if (!(error instanceof RpcError)) return error;
  return new RpcError(error.code, `${prefix}: ${describeStatus(error)}`);
}

const startupCommands = ["create", "createwatchonly", "unlock", "changepassword"];

/**
 * Converts an RpcError into the LncliError that lncli prints, rewording lnd's "wallet locked" and
 * "wallet already unlocked" errors. Other errors are returned unchanged. Mirrors: lncli
 * actionDecorator.
 */
export function toExitError(
  error: unknown,
  command: Pick<Command, "name" | "printsRawErrors">,
): unknown {
  if (!(error instanceof RpcError)) return error;
  if (command.printsRawErrors === true) return new LncliError(describeStatus(error));
  const hasMessage = (text: string) => error.code === "UNKNOWN" && error.message.includes(text);
  if (hasMessage(lndTexts.walletUnlocked) && startupCommands.includes(command.name)) {
    return new LncliError(lncliTexts.alreadyUnlocked);
  }
  if (hasMessage(lndTexts.walletLocked)) return new LncliError(lncliTexts.walletEncrypted);
  return new LncliError(describeStatus(error));
}
