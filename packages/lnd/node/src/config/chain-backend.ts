import { goJoinPath, goReadError } from "@leaderlab/golang";
import { configTexts } from "../errors/config-texts.ts";
import { cleanAndExpandPath } from "./clean-path.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import type { LndEnvironment } from "./lnd-environment.ts";

/** The values of `--bitcoin.node`. */
export type ChainBackend = "btcd" | "bitcoind" | "neutrino" | "nochainbackend";

/** Each backend's config file, and the name of the password setting in it. */
const configFiles = {
  btcd: { file: "btcd.conf", pass: "rpcpass" },
  bitcoind: { file: "bitcoin.conf", pass: "rpcpassword" },
} as const;

/**
 * Checks that a real lnd would find its chain backend's credentials, and throws a `ConfigError` if
 * not. `print` receives the lines that lnd writes to stdout during this check. Mirrors: lnd
 * parseRPCParams.
 */
export function checkChainBackend(
  values: FlagValues,
  environment: LndEnvironment,
  print: (line: string) => void,
): void {
  const backend = values.get("bitcoin.node") as ChainBackend;
  if (backend !== "btcd" && backend !== "bitcoind") return;
  if (backend === "bitcoind" && values.get("bitcoin.simnet")) {
    throw new ConfigError(configTexts.bitcoindSimnet);
  }
  const createError = (reason: string) => new ConfigError(configTexts.credentials(backend, reason));
  const hasFlagCredentials = backend === "btcd" ? hasBtcdCredentials : hasBitcoindCredentials;
  if (hasFlagCredentials(values, environment, createError)) return;
  if (values.get("bitcoin.simnet")) throw createError(configTexts.simnetCredentials);
  print(`Attempting automatic RPC configuration to ${backend}`);
  const configFileError = checkBackendConfigFile(backend, values, environment);
  if (configFileError !== undefined) throw createError(configFileError);
  print(`Automatically obtained ${backend}'s RPC credentials`);
}

type CreateError = (reason: string) => ConfigError;

function hasBtcdCredentials(
  values: FlagValues,
  environment: LndEnvironment,
  createError: CreateError,
): boolean {
  const user = expandEnvValue(values.get("btcd.rpcuser"), environment);
  const pass = expandEnvValue(values.get("btcd.rpcpass"), environment);
  if ((user === "") !== (pass === "")) throw createError(configTexts.bothCredentials("btcd"));
  return user !== "";
}

function hasBitcoindCredentials(
  values: FlagValues,
  environment: LndEnvironment,
  createError: CreateError,
): boolean {
  const [block, tx] = [values.get("bitcoind.zmqpubrawblock"), values.get("bitcoind.zmqpubrawtx")];
  if (block !== "" && block === tx) throw createError(configTexts.sameZmqAddress);
  if (!["", "ECONOMICAL", "CONSERVATIVE"].includes(values.get("bitcoind.estimatemode"))) {
    throw createError(configTexts.estimateMode);
  }
  const user = expandEnvValue(values.get("bitcoind.rpcuser"), environment);
  const pass = expandEnvValue(values.get("bitcoind.rpcpass"), environment);
  const cookie = values.get("bitcoind.rpccookie");
  const hasUserOrPass = user !== "" || pass !== "";
  if (cookie !== "" && hasUserOrPass) {
    throw createError(configTexts.cookieOrCredentials("bitcoind"));
  }
  const hasCredentials = cookie !== "" || (user !== "" && pass !== "");
  const hasZmq = block !== "" && tx !== "";
  const canFollowChain = hasZmq || values.get("bitcoind.rpcpolling");
  if (hasCredentials && canFollowChain) return true;
  const isPartlyConfigured = [cookie, user, pass, block, tx].some((value) => value !== "");
  if (isPartlyConfigured) {
    throw createError(configTexts.credentialsWithZmq("bitcoind"));
  }
  return false;
}

/** Returns an error message if the backend's own config file has no credentials. */
function checkBackendConfigFile(
  backend: keyof typeof configFiles,
  values: FlagValues,
  environment: LndEnvironment,
): string | undefined {
  const configFile = configFiles[backend];
  const configuredPath = backend === "bitcoind" ? values.get("bitcoind.config") : "";
  const folder = cleanAndExpandPath(values.get(`${backend}.dir`), environment);
  const path =
    configuredPath === ""
      ? goJoinPath(folder, configFile.file)
      : cleanAndExpandPath(configuredPath, environment);
  let text: string;
  try {
    text = environment.readTextFile(path);
  } catch (error) {
    if (error instanceof ConfigError) throw error;
    return configTexts.credentialsNotFound(goReadError(path, error));
  }
  const zmq = backend === "bitcoind" ? ["zmqpubrawblock", "zmqpubrawtx"] : [];
  const name = [...zmq, "rpcuser", configFile.pass].find((item) => !hasSetting(text, item));
  // When btcd's password is missing, lnd's message names `rpcuser`.
  const reportedName = backend === "btcd" && name === configFile.pass ? "rpcuser" : name;
  return reportedName && configTexts.credentialsNotFound(configTexts.notInConfig(reportedName));
}

function hasSetting(text: string, name: string): boolean {
  return new RegExp(`^\\s*${name}\\s*=\\s*\\S+`, "m").test(text);
}

/**
 * Expands a value that consists of `$NAME`, `${NAME}` or `${NAME:-default}`. Mirrors: lnd
 * supplyEnvValue.
 */
function expandEnvValue(text: string, environment: LndEnvironment): string {
  const pattern = /^\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?::-(\S+))?\})$/;
  const match = pattern.exec(text);
  if (match === null) return text;
  const value = environment.variables[match[1] ?? match[2] ?? ""] ?? "";
  return value === "" ? (match[3] ?? "") : value;
}
