import { createFakeEnvironment } from "./fake-environment.ts";
import type { LndConfig, ResolvedLndConfig } from "./lnd-config.ts";
import { loadLndConfig } from "./load-lnd-config.ts";

/** Fills in lnd's defaults for the optional settings that a hand-built config leaves out. */
export function resolveConfig(config: LndConfig): ResolvedLndConfig {
  if (isResolved(config)) return config;
  const keysend = config.acceptsKeysend ? ["--accept-keysend"] : [];
  const parsed = loadLndConfig(["--bitcoin.regtest", ...keysend], createFakeEnvironment());
  if (parsed.outcome !== "config") throw new Error(parsed.stderr.join("\n"));
  const defaults = parsed.config;
  return {
    ...config,
    features: config.features ?? defaults.features,
    payments: config.payments ?? defaults.payments,
    externalAddresses: config.externalAddresses ?? defaults.externalAddresses,
    channelSettings: config.channelSettings ?? {
      ...defaults.channelSettings,
      confirmations: config.channelConfirmations,
    },
  };
}

function isResolved(config: LndConfig): config is ResolvedLndConfig {
  return Boolean(
    config.features && config.payments && config.channelSettings && config.externalAddresses,
  );
}
