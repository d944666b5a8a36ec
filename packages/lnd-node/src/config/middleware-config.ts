import { toMs } from "@leaderlab/golang";
import type { FlagValues } from "./flag-values.ts";

/** The `--rpcmiddleware.…` flags. */
export interface MiddlewareConfig {
  readonly isEnabled: boolean;
  readonly timeoutMs: number;
  /** Until all of these are registered, calls that need a macaroon fail. */
  readonly mandatory: readonly string[];
}

/** Reads the flags. */
export function readMiddlewareConfig(values: FlagValues): MiddlewareConfig {
  return {
    isEnabled: values.get("rpcmiddleware.enable"),
    timeoutMs: toMs(values.get("rpcmiddleware.intercepttimeout")),
    mandatory: values.get("rpcmiddleware.addmandatory"),
  };
}
