import { configTexts } from "../errors/config-texts.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import {
  type LndRelease,
  parseLndRelease,
  versionChoices,
  versionVariable,
} from "./lnd-release.ts";

/**
 * Returns the release set by `--sim.version` or the environment. Throws a `ConfigError` if it is
 * invalid.
 */
export function readRelease(values: FlagValues, { variables }: LndEnvironment): LndRelease {
  const flagValue = values.get("sim.version");
  const text = flagValue || variables[versionVariable] || "master";
  const release = parseLndRelease(text);
  if (release !== undefined) return release;
  const source = flagValue === "" ? ` (the value comes from ${versionVariable})` : "";
  throw new ConfigError(
    configTexts.simulation("sim.version", text, `expected ${versionChoices}${source}`),
  );
}
