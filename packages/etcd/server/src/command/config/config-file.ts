import { decodeText, readFile } from "@leaderlab/files";
import { GoValueError, goReadError } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import { fileFields, securityFields } from "./config-file-fields.ts";
import { parseEtcdUrls } from "./etcd-url.ts";
import { type FlagValue, parseFlagValue } from "./flag-value.ts";
import { readYaml, YamlError } from "./read-yaml.ts";
import { Settings } from "./settings.ts";

type Json = { readonly [key: string]: unknown };

/**
 * Reads a YAML or JSON configuration file. Throws FlagError with etcd's message, except for some
 * YAML syntax errors. Mirrors: etcd embed ConfigFromFile.
 */
export function readConfigFile(path: string): Settings {
  const root = readRoot(path);
  const values = new Map<string, FlagValue>();
  const reader = new FieldReader(values);
  // etcd converts the YAML to JSON with sorted keys, which determines the order of errors.
  for (const key of Object.keys(root).sort()) reader.read(key, root[key]);
  reader.throwFirstError();
  parseListValues(values);
  // For these two keys, Go's zero value means "not set".
  if (values.get("self-signed-cert-validity") === 0) values.delete("self-signed-cert-validity");
  if (values.get("initial-cluster-state") === "") values.delete("initial-cluster-state");
  const usesDiscovery = ["discovery", "discovery-srv", "discovery-endpoints"].some((name) =>
    values.has(name),
  );
  if (usesDiscovery && values.get("initial-cluster") === "default=http://localhost:2380") {
    values.delete("initial-cluster");
  }
  return new Settings(values, explicitNames(root));
}

function readRoot(path: string): Json {
  let text: string;
  try {
    text = decodeText(readFile(path));
  } catch (error) {
    throw new FlagError(goReadError(path, error));
  }
  try {
    const root = readYaml(text) ?? {};
    if (isObject(root)) return root;
    throw new FlagError(
      configTexts.fileTypeMismatch(`${jsonTypeName(root)} into Go value of type embed.configYAML`),
    );
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new FlagError(configTexts.fileNotYaml(error.message));
  }
}

const isObject = (value: unknown): value is Json =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function jsonTypeName(value: unknown): string {
  if (Array.isArray(value)) return "array";
  return typeof value === "boolean" ? "bool" : typeof value;
}

const integerRange: { readonly [type: string]: readonly [number, number] } = {
  int: [-(2 ** 63), 2 ** 63],
  int64: [-(2 ** 63), 2 ** 63],
  "time.Duration": [-(2 ** 63), 2 ** 63],
  uint: [0, 2 ** 64],
  uint64: [0, 2 ** 64],
  uint32: [0, 2 ** 32 - 1],
};

/**
 * Converts JSON values to flag values. Like Go, it keeps going after an invalid value and reports
 * the first one.
 */
class FieldReader {
  readonly #values: Map<string, FlagValue>;
  #firstError: FlagError | undefined;

  constructor(values: Map<string, FlagValue>) {
    this.#values = values;
  }

  /** Reads one top-level key. Keys are case-insensitive, as in Go. */
  read(key: string, value: unknown): void {
    const name = key.toLowerCase();
    const field = fileFields.get(name);
    if (field !== undefined) {
      this.#set(field.flag, value, field.type, `configYAML.${field.struct}.${name}`);
    } else if (name === "client-transport-security") this.#readSecurity(name, value, "client");
    else if (name === "peer-transport-security") this.#readSecurity(name, value, "peer");
    else if (name === "socket-options") this.#readSocketOptions(value);
    else if (name === "discovery-config") this.#readDiscovery(value);
  }

  throwFirstError(): void {
    if (this.#firstError !== undefined) throw this.#firstError;
  }

  #readSecurity(name: string, value: unknown, side: "client" | "peer"): void {
    const block = this.#object(value, "embed.securityConfig", `configYAML.configJSON.${name}`);
    for (const [key, field] of securityFields) {
      const fieldPath = `securityConfig.configJSON.${name}.${key}`;
      this.#set(field[side], block[key], field.type, fieldPath);
    }
  }

  #readSocketOptions(value: unknown): void {
    const fieldPath = "configYAML.Config.socket-options";
    const block = this.#object(value, "transport.SocketOpts", fieldPath);
    for (const key of ["reuse-port", "reuse-address"]) {
      this.#set(`socket-${key}`, block[key], "bool", `SocketOpts.Config.socket-options.${key}`);
    }
  }

  #readDiscovery(value: unknown): void {
    const fieldPath = "configYAML.Config.discovery-config";
    const block = this.#object(value, "v3discovery.DiscoveryConfig", fieldPath);
    const parentPath = "DiscoveryConfig.Config.discovery-config";
    this.#set("discovery-token", block["token"], "string", `${parentPath}.token`);
    this.#set("discovery-endpoints", block["endpoints"], "[]string", `${parentPath}.endpoints`);
  }

  #object(value: unknown, type: string, fieldPath: string): Json {
    if (value === null || value === undefined) return {};
    if (isObject(value)) return value;
    this.#fail(jsonTypeName(value), fieldPath, type);
    return {};
  }

  #set(flag: string, value: unknown, type: string, fieldPath: string): void {
    if (value === null || value === undefined) return;
    const range = integerRange[type];
    if (type === "[]string") this.#setList(flag, value, fieldPath);
    else if (range !== undefined && typeof value === "number") {
      const isInRange = Number.isInteger(value) && value >= range[0] && value <= range[1];
      if (isInRange) this.#values.set(flag, type === "time.Duration" ? value / 1e6 : value);
      else this.#fail(`number ${value}`, fieldPath, type);
    } else if (range === undefined && typeof value === (type === "bool" ? "boolean" : "string")) {
      this.#values.set(flag, value as FlagValue);
    } else this.#fail(jsonTypeName(value), fieldPath, type);
  }

  #setList(flag: string, value: unknown, fieldPath: string): void {
    const items = Array.isArray(value) ? (value as unknown[]) : undefined;
    const invalidItem = items?.find((item) => typeof item !== "string");
    if (items === undefined) this.#fail(jsonTypeName(value), fieldPath, "[]string");
    else if (invalidItem !== undefined) this.#fail(jsonTypeName(invalidItem), fieldPath, "string");
    else this.#values.set(flag, items as string[]);
  }

  #fail(actual: string, fieldPath: string, type: string): void {
    const reason = `${actual} into Go struct field ${fieldPath} of type ${type}`;
    this.#firstError ??= new FlagError(configTexts.fileTypeMismatch(reason));
  }
}

/**
 * The keys that hold URL lists, in the order that etcd parses them, and their names in etcd's
 * errors.
 */
const urlKeys: readonly (readonly [flag: string, label: string])[] = [
  ["listen-peer-urls", "listen-peer-urls"],
  ["listen-client-urls", "listen-client-urls"],
  ["listen-client-http-urls", "listen-client-http-urls"],
  ["initial-advertise-peer-urls", "initial-advertise-peer-urls"],
  ["advertise-client-urls", "advertise-peer-urls"],
  ["listen-metrics-urls", "listen-metrics-urls"],
];

/**
 * Parses the string values that hold lists, in etcd's order. An empty string leaves the default in
 * place.
 */
function parseListValues(values: Map<string, FlagValue>): void {
  const convert = (
    flag: string,
    read: (text: string) => FlagValue,
    fail: (reason: string) => FlagError,
  ) => {
    const text = values.get(flag);
    if (typeof text !== "string") return;
    values.delete(flag);
    if (text === "") return;
    try {
      values.set(flag, read(text));
    } catch (error) {
      if (!(error instanceof GoValueError)) throw error;
      throw fail(error.message);
    }
  };
  const gates = (text: string) => parseFlagValue("featureGates", text);
  convert("feature-gates", gates, (reason) => new FlagError(reason));
  const urls = (text: string) => parseEtcdUrls(text).map((url) => url.text);
  for (const [flag, label] of urlKeys) {
    convert(flag, urls, (reason) => new FlagError(configTexts.fileUrls(label, reason), "plain"));
  }
  const origins = (text: string) => parseFlagValue("origins", text);
  convert("cors", origins, (reason) => new FlagError(configTexts.fileOrigins(reason), "panic"));
  const hosts = (text: string) => parseFlagValue("uniqueStrings", text);
  convert("host-whitelist", hosts, (reason) => new FlagError(reason));
}

/**
 * Returns the names that the file sets explicitly, with peer security keys translated to flag
 * names.
 */
function explicitNames(root: Json): ReadonlySet<string> {
  const peer = root["peer-transport-security"];
  const peerNames = isObject(peer) ? Object.keys(peer).map((key) => `peer-${key}`) : [];
  return new Set([...Object.keys(root), ...peerNames]);
}
