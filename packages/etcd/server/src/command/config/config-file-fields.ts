import { type FlagKind, flagTable } from "./flag-table.ts";

/**
 * Describes a configuration file key: its Go struct and type, which appear in errors, and the
 * matching flag.
 */
export interface FileField {
  readonly struct: "Config" | "configJSON";
  readonly type: string;
  readonly flag: string;
}

/** Describes a key in a transport security block, with its matching client and peer flags. */
export interface SecurityField {
  readonly type: string;
  readonly client: string;
  readonly peer: string;
}

const goTypeByKind: { readonly [kind in FlagKind]?: string } = {
  string: "string",
  bool: "bool",
  int: "int",
  int64: "int64",
  uint: "uint",
  uint32: "uint32",
  uint64: "uint64",
  duration: "time.Duration",
  strings: "[]string",
  uniqueStrings: "[]string",
  urls: "string",
  origins: "string",
  clusterState: "string",
  featureGates: "string",
  v2Deprecation: "config.V2DeprecationEnum",
};

/**
 * Matches flags that have no top-level key, because they are nested in a block or exist only on the
 * command line.
 */
const noTopLevelKeyPattern =
  /^(cert-file|key-file|client-.*|trusted-ca-file|auto-tls|peer-.*|raft-.*|socket-.*|version|config-file|discovery-(?!proxy$|srv$|srv-name$).*|experimental-snapshot-catchup-entries)$/;

const isInConfigJson = (name: string, kind: FlagKind): boolean =>
  name !== "listen-metrics-urls" &&
  (["urls", "origins", "featureGates"].includes(kind) || name === "host-whitelist");

/** All top-level keys. Mirrors: etcd embed Config and configJSON. */
export const fileFields: ReadonlyMap<string, FileField> = new Map<string, FileField>([
  ...flagTable
    .filter(([name]) => !noTopLevelKeyPattern.test(name))
    .map(([name, kind]): [string, FileField] => [
      name,
      {
        struct: isInConfigJson(name, kind) ? "configJSON" : "Config",
        type: name === "host-whitelist" ? "string" : (goTypeByKind[kind] ?? "string"),
        flag: name,
      },
    ]),
  [
    "experimental-snapshot-catch-up-entries",
    { struct: "Config", type: "uint64", flag: "experimental-snapshot-catchup-entries" },
  ],
]);

/** All keys of a transport security block. Mirrors: etcd embed securityConfig. */
export const securityFields: ReadonlyMap<string, SecurityField> = new Map([
  ...["cert-file", "key-file", "client-cert-file", "client-key-file", "trusted-ca-file"].map(
    (name): [string, SecurityField] => [
      name,
      { type: "string", client: name, peer: `peer-${name}` },
    ],
  ),
  ...["client-cert-auth", "auto-tls"].map((name): [string, SecurityField] => [
    name,
    { type: "bool", client: name, peer: `peer-${name}` },
  ]),
  [
    "allowed-cn",
    { type: "[]string", client: "client-cert-allowed-cn", peer: "peer-cert-allowed-cn" },
  ],
  [
    "allowed-hostname",
    {
      type: "[]string",
      client: "client-cert-allowed-hostname",
      peer: "peer-cert-allowed-hostname",
    },
  ],
  [
    "skip-client-san-verification",
    {
      type: "bool",
      client: "peer-skip-client-san-verification",
      peer: "peer-skip-client-san-verification",
    },
  ],
]);
