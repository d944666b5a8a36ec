import { formatGoMs, GoValueError, goQuote } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import type { Log } from "../../common/log.ts";
import { renamedFlags } from "./deprecations.ts";
import { checkBindUrls, checkHostUrls } from "./etcd-url.ts";
import { gateFlags, isGateOn, parseFeatureGates } from "./feature-gates.ts";
import type { Settings } from "./settings.ts";

/** The largest election timeout that etcd accepts. */
const maxElectionMs = 50_000;
const maxSamplesPerMillion = 1_000_000;

/** The input to the validation steps. */
interface ValidationContext {
  readonly settings: Settings;
  readonly log: Log;
  /** Whether the settings come from a file, which may set listen URLs without advertise URLs. */
  readonly isFile: boolean;
}

/**
 * Rejects a deprecated flag that is set together with the gate that replaced it. Mirrors: etcd
 * SetFeatureGatesFromExperimentalFlags.
 */
export function checkGateFlags(settings: Settings): void {
  const text = settings.text("feature-gates");
  const gateOverrides = parseFeatureGates(text);
  for (const [flag, gate] of gateFlags) {
    if (!settings.has(flag) || !text.includes(gate)) continue;
    const isOn = isGateOn(gateOverrides, gate);
    throw new FlagError(configTexts.bothFlagAndGate(flag, settings.flag(flag), gate, isOn));
  }
}

/** Rejects a flag that is set under both its old and its new name. */
export function checkRenamedFlags({ explicit }: Settings): void {
  for (const [oldName, newName] of renamedFlags) {
    if (explicit.has(oldName) && explicit.has(newName)) {
      throw new FlagError(configTexts.bothOldAndNew(oldName, newName));
    }
  }
}

/**
 * Validates the settings in the same order as etcd, and logs its warnings. Throws FlagError.
 * Mirrors: etcd embed Config.Validate.
 */
export function validateSettings(context: ValidationContext): void {
  try {
    checkUrls(context);
    checkBootstrap(context.settings);
    checkTimeouts(context);
    checkCompaction(context.settings);
    checkTracing(context.settings);
    checkFeatures(context);
    checkTls(context.settings);
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new FlagError(error.message);
  }
}

function checkUrls({ settings, log }: ValidationContext): void {
  checkBindUrls(settings.urls("listen-peer-urls"));
  checkBindUrls(settings.urls("listen-client-urls"));
  const httpUrls = settings.urls("listen-client-http-urls");
  checkBindUrls(httpUrls);
  if (httpUrls.length === 0) log("warn", configTexts.singlePort);
  checkBindUrls(settings.urls("listen-metrics-urls"));
  for (const flag of ["initial-advertise-peer-urls", "advertise-client-urls"]) {
    const urls = settings.urls(flag);
    try {
      checkHostUrls(urls);
    } catch (error) {
      const quoted = goQuote(urls.map((url) => url.text).join(","));
      throw new FlagError(configTexts.notHostPort(flag, quoted, (error as Error).message));
    }
  }
}

/**
 * The flags of etcd's v3 discovery service. They are validated here and rejected later as
 * unsupported.
 */
const discoveryFlags = ["cert", "key", "cacert", "user", "password"].map(
  (name) => `discovery-${name}`,
);

function checkBootstrap(settings: Settings): void {
  const state = settings.text("initial-cluster-state");
  if (state !== "new" && state !== "existing") {
    throw new FlagError(configTexts.clusterState(goQuote(state)));
  }
  const endpoints = settings.list("discovery-endpoints");
  const bootstrapMethods = [
    settings.text("discovery") !== "",
    settings.has("initial-cluster") && settings.text("initial-cluster") !== "",
    settings.text("discovery-srv") !== "",
    endpoints.length > 0,
  ];
  if (bootstrapMethods.filter((isSet) => isSet).length > 1) {
    throw new FlagError(configTexts.severalBootstraps);
  }
  const hasToken = settings.text("discovery-token") !== "";
  const usesV3Discovery =
    endpoints.length > 0 || hasToken || discoveryFlags.some((name) => settings.text(name) !== "");
  if (settings.text("discovery-proxy") !== "" && usesV3Discovery) {
    throw new FlagError(configTexts.bothDiscoveries);
  }
  if (hasToken !== endpoints.length > 0) throw new FlagError(configTexts.incompleteDiscovery);
  if (endpoints.some((endpoint) => endpoint.trim() === "")) {
    throw new FlagError(configTexts.emptyDiscoveryEndpoint);
  }
}

function checkTimeouts({ settings, isFile }: ValidationContext): void {
  const heartbeatMs = settings.number("heartbeat-interval");
  const electionMs = settings.number("election-timeout");
  if (heartbeatMs === 0) throw new FlagError(configTexts.heartbeat(heartbeatMs));
  if (electionMs === 0) throw new FlagError(configTexts.election(electionMs));
  if (5 * heartbeatMs > electionMs) {
    throw new FlagError(configTexts.electionTooShort(electionMs, heartbeatMs));
  }
  if (electionMs > maxElectionMs) {
    throw new FlagError(configTexts.electionTooLong(electionMs, maxElectionMs));
  }
  if (isFile || !settings.has("listen-client-urls") || settings.has("advertise-client-urls"))
    return;
  // With --members, the advertise URLs default to the listen URLs.
  if (settings.number("members") > 1) return;
  throw new FlagError(configTexts.advertiseMissing);
}

function checkCompaction(settings: Settings): void {
  const mode = settings.text("auto-compaction-mode");
  if (mode === "") throw new FlagError(configTexts.noCompactionMode);
  if (mode === "periodic" || mode === "revision") return;
  throw new FlagError(configTexts.compactionMode(goQuote(mode)));
}

function checkTracing(settings: Settings): void {
  if (!settings.flag(settings.current("enable-distributed-tracing"))) return;
  const rate = settings.number(settings.current("distributed-tracing-sampling-rate"));
  if (rate < 0) throw new FlagError(configTexts.tracing(configTexts.negativeSampling));
  if (rate <= maxSamplesPerMillion) return;
  throw new FlagError(configTexts.tracing(configTexts.samplingTooHigh(maxSamplesPerMillion)));
}

function checkFeatures({ settings, log }: ValidationContext): void {
  const isOn = settings.isGateOn("LeaseCheckpoint");
  const isPersisted = settings.isGateOn("LeaseCheckpointPersist");
  if (isOn && !isPersisted) log("warn", configTexts.checkpointWithoutPersist);
  if (isPersisted && !isOn) throw new FlagError(configTexts.persistWithoutCheckpoint);
  for (const flag of ["experimental-compact-hash-check-time", "compact-hash-check-time"]) {
    const ms = settings.number(flag);
    if (ms > 0) continue;
    throw new FlagError(configTexts.mustBePositive(flag, formatGoMs(ms)));
  }
  const name = settings.text("name");
  if (name === "default" && settings.number("members") <= 1)
    log("warn", configTexts.defaultName, { name });
}

function checkTls(settings: Settings): void {
  const [minVersion, maxVersion] = [
    settings.text("tls-min-version"),
    settings.text("tls-max-version"),
  ];
  for (const version of [minVersion, maxVersion]) {
    if (version === "" || version === "TLS1.2" || version === "TLS1.3") continue;
    throw new FlagError(configTexts.tlsVersion(goQuote(version)));
  }
  if (maxVersion !== "" && minVersion > maxVersion)
    throw new FlagError(configTexts.tlsVersionOrder(minVersion, maxVersion));
  if (minVersion === "TLS1.3" && settings.list("cipher-suites").length > 0) {
    throw new FlagError(configTexts.suitesWithTls13);
  }
}
