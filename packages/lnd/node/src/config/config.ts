import { systemEnvironment } from "./environment.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import { type LndConfigOutcome, loadLndConfig } from "./load-lnd-config.ts";

/**
 * Parses lnd's command line (without the program name) and the lnd.conf that it refers to. Like
 * `loadLndConfig`, but `environment` defaults to the current process.
 *
 * @example
 * const parsed = parseLndConfig(["--bitcoin.regtest", "--noseedbackup"]);
 * if (parsed.outcome === "exit") console.error(parsed.stderr);
 */
export function parseLndConfig(
  argv: readonly string[],
  environment: LndEnvironment = systemEnvironment(),
): LndConfigOutcome {
  return loadLndConfig(argv, environment);
}
