import { configTexts } from "../errors/config-texts.ts";
import { ConfigError } from "./config-error.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import {
  type LndRelease,
  latestRelease,
  parseLndRelease,
  versionChoices,
  versionVariable,
} from "./lnd-release.ts";

/**
 * Returns the release named by the value of `--sim.version`, or else by the environment. Throws a `ConfigError` if it is
 * invalid.
 */
export function readRelease(flagValue: string, { variables }: LndEnvironment): LndRelease {
  const text = flagValue || variables[versionVariable] || latestRelease.version;
  const release = parseLndRelease(text);
  if (release !== undefined) return release;
  const source = flagValue === "" ? ` (the value comes from ${versionVariable})` : "";
  throw new ConfigError(
    configTexts.simulation("sim.version", text, `expected ${versionChoices}${source}`),
  );
}
