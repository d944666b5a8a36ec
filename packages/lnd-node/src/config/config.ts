import { systemEnvironment } from "./environment.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import { type LndConfigOutcome, loadLndConfig } from "./load-lnd-config.ts";

export type { AcceptedConfig, ConfigExit, LndConfigOutcome } from "./load-lnd-config.ts";

/** Like `loadLndConfig`, by default in the environment of this process. */
export function parseLndConfig(
  argv: readonly string[],
  environment: LndEnvironment = systemEnvironment(),
): LndConfigOutcome {
  return loadLndConfig(argv, environment);
}
