import { toMs } from "@leaderlab/golang";
import { hasChange } from "../versions/version-changes.ts";
import type { FlagValues } from "./flag-values.ts";

/** The `--rpcmiddleware.…` flags. */
export interface MiddlewareConfig {
  readonly isEnabled: boolean;
  readonly timeoutMs: number;
  /** Until all of these have registered, calls that need a macaroon fail. */
  readonly mandatory: readonly string[];
  /** Whether only one read-only middleware may register, as before lnd 0.21. Default: false. */
  readonly allowsOneReadOnly?: boolean;
}

export function readMiddlewareConfig(values: FlagValues): MiddlewareConfig {
  return {
    isEnabled: values.get("rpcmiddleware.enable"),
    timeoutMs: toMs(values.get("rpcmiddleware.intercepttimeout")),
    mandatory: values.get("rpcmiddleware.addmandatory"),
    ...(!hasChange(values.release, "readOnlyMiddlewares") && { allowsOneReadOnly: true }),
  };
}
