import { toMs } from "@leaderlab/golang";
import type { FlagValues } from "./flag-values.ts";

/** The `--rpcmiddleware.…` flags. */
export interface MiddlewareConfig {
  readonly isEnabled: boolean;
  readonly timeoutMs: number;
  /** Until all of these have registered, calls that need a macaroon fail. */
  readonly mandatory: readonly string[];
}

export function readMiddlewareConfig(values: FlagValues): MiddlewareConfig {
  return {
    isEnabled: values.get("rpcmiddleware.enable"),
    timeoutMs: toMs(values.get("rpcmiddleware.intercepttimeout")),
    mandatory: values.get("rpcmiddleware.addmandatory"),
  };
}
