/** Finds the reasons why lnd or its clients would not accept a certificate. */

import {
  type ClientAccess,
  hasPlaceholder,
  type Infrastructure,
  isEnabled,
} from "@leaderlab/check-model";
import type { MissingFile } from "../file-origin.ts";
import { findOutlier, type Member } from "../members.ts";
import { coversHost, isInOtherNamespace, matchesHost } from "./certificate-names.ts";
import { identifyCertificate, isSupplied, type KeyPair, listDnsNames } from "./key-pair.ts";

interface Problem<Kind extends string> {
  readonly kind: Kind;
  /** The files of the node that has the problem. */
  readonly pair: KeyPair;
}

/** lnd does not find its certificate or key. With `ignoredPaths`, that is because lnddir is set. */
export interface MissingFileProblem extends Problem<"missingFile" | "ignoredPaths"> {
  readonly file: "certificate" | "key";
  readonly origin: MissingFile;
  /** Whether lnd cannot write a new pair, and therefore exits. */
  readonly isReadOnly: boolean;
}

/** tlsautorefresh makes lnd delete the shared certificate. */
export interface RefreshProblem extends Problem<"refresh"> {
  /** Whether lnd cannot delete the file, and therefore exits. */
  readonly isReadOnly: boolean;
}

/** A node's certificate differs from that of most nodes. */
export interface MismatchProblem extends Problem<"mismatch"> {
  readonly majority: KeyPair;
  /** Whether no two nodes have the same certificate. */
  readonly isAllDifferent: boolean;
  /** Whether a proxy, rather than the clients, sees the certificates. */
  readonly isBehindTlsProxy: boolean;
}

/** A client in the checked files dials a host that the certificate is not valid for. */
export interface ClientNameProblem extends Problem<"clientName"> {
  readonly client: Client;
  readonly names: readonly string[];
  /** Whether the client is known to verify the name, and the name is known to be final. */
  readonly isCertain: boolean;
}

/** The certificate is valid for none of the names of the cluster's entry. */
export interface EntryNameProblem extends Problem<"entryName"> {
  readonly host: string;
  readonly names: readonly string[];
}

export type CertificateProblem =
  MissingFileProblem | RefreshProblem | MismatchProblem | ClientNameProblem | EntryNameProblem;

type Client = NonNullable<ClientAccess["clients"]>[number];

/** lnd generates a new pair unless it finds both files, and exits if it cannot write them. */
export function findMissingFile(pair: KeyPair): MissingFileProblem | undefined {
  const { cert, key, ignoresPaths } = pair;
  const origin = [cert, key].find((file) => file.kind === "missing");
  if (origin === undefined) return undefined;
  const isReadOnly = [cert, key].some(({ mount }) => mount?.kind !== "volume" && mount?.isReadOnly);
  // lnd generates a missing pair, which is no mistake unless the user meant to supply one.
  const canGenerate = !isReadOnly && origin.mount?.kind !== "absent";
  const expectsSuppliedPair = isSupplied(cert) || isSupplied(key) || ignoresPaths;
  if (canGenerate && !expectsSuppliedPair) return undefined;
  const kind = ignoresPaths && !isReadOnly ? "ignoredPaths" : "missingFile";
  return { kind, pair, file: origin === cert ? "certificate" : "key", origin, isReadOnly };
}

/** tlsautorefresh replaces a certificate unless its names and addresses are exactly those that lnd would use. */
export function findRefresh(pair: KeyPair): RefreshProblem | undefined {
  const { member, cert } = pair;
  const isOnSharedVolume =
    cert.mount?.kind === "volume" && cert.mount.isShared && cert.mount.lifetime !== "host";
  const isShared = isSupplied(cert) || isOnSharedVolume;
  if (!isEnabled(member, "tlsautorefresh") || !isShared) return undefined;
  // Certificates that lnd generates always include the name `bufconn`.
  const mayBeFromLnd =
    cert.kind !== "provided" || (listDnsNames(pair)?.includes("bufconn") ?? true);
  if (isEnabled(member, "tlsdisableautofill") && mayBeFromLnd) return undefined;
  return { kind: "refresh", pair, isReadOnly: cert.kind === "provided" && cert.mount.isReadOnly };
}

/** Compares the nodes' certificates, all of which must have a known origin. */
export function findMismatch(
  pairs: readonly KeyPair[],
  access: ClientAccess | undefined,
): MismatchProblem | undefined {
  const ids = new Map(pairs.map((pair) => [pair.member, identifyCertificate(pair)]));
  const found = findOutlier([...ids.keys()], (member) => ids.get(member));
  const pair = pairs.find(({ member }) => member === found?.outlier);
  const majority = pairs.find(({ member }) => member === found?.majority);
  if (pair === undefined || majority === undefined) return undefined;
  const isAllDifferent = new Set(ids.values()).size === pairs.length;
  const isBehindTlsProxy = access?.terminatesTls === true;
  return { kind: "mismatch", pair, majority, isAllDifferent, isBehindTlsProxy };
}

/** Finds a client in the checked files that dials a host which a mounted certificate does not name. */
export function findWrongClientName(
  pair: KeyPair,
  access: ClientAccess,
  infrastructure: Infrastructure | undefined,
): ClientNameProblem | undefined {
  const names = pair.cert.kind === "provided" ? listDnsNames(pair) : undefined;
  if (!names?.length || names.some(hasPlaceholder)) return undefined;
  const clients = [
    ...listLncliCalls(pair.member, access, infrastructure),
    ...(access.clients ?? []),
  ];
  const client = clients.find(({ host }) => !names.some((name) => matchesHost(name, host)));
  if (client === undefined) return undefined;
  // Helm renders the namespace as `default` until one is chosen at installation.
  const mayBeRenamed =
    access.namespace === undefined &&
    [client.host, ...names].some((name) => /\.default\b/.test(name));
  return { kind: "clientName", pair, client, names, isCertain: client.isVerified && !mayBeRenamed };
}

/** Lists the programs that call the cluster's entry with lncli, and verify its certificate. */
function listLncliCalls(
  member: Member,
  access: ClientAccess,
  infrastructure: Infrastructure | undefined,
): readonly Client[] {
  return (infrastructure?.programs ?? []).flatMap(({ subject, text, namespace }) => {
    const host = /--rpcserver[= ]["']?([\w.-]+)(?=[:"'\s]|$)/.exec(text)?.[1];
    if (host === undefined || !access.names.includes(host) || /--insecure\b/.test(text)) return [];
    // A name without a dot resolves only within the program's own namespace.
    const resolvesToEntry = host.includes(".") || namespace === member.program?.namespace;
    return resolvesToEntry ? [{ subject, host, isVerified: true }] : [];
  });
}

/** Reports a certificate none of whose names can lead to the cluster's entry. */
export function findWrongEntryName(
  pair: KeyPair,
  access: ClientAccess,
  members: readonly Member[],
): EntryNameProblem | undefined {
  const names = listDnsNames(pair);
  if (names === undefined) return undefined;
  const isForeign = (name: string) => isInOtherNamespace(name, access.namespace);
  const coversEntry = (name: string) =>
    !isForeign(name) && access.names.some((host) => coversHost(name, host));
  const mayLeadToEntry = (name: string) =>
    hasPlaceholder(name) || coversEntry(name) || mayBeExternal(name, access, members);
  if (names.some(mayLeadToEntry)) return undefined;
  // If the certificate is for another namespace, only a qualified name shows the difference.
  const host = names.some(isForeign)
    ? access.names.find((name) => name.endsWith(".svc"))
    : access.names[0];
  return host === undefined ? undefined : { kind: "entryName", pair, host, names };
}

/**
 * Returns whether a name may have a DNS record outside the checked files, which could point to the
 * entry. That is true of every domain name that the files do not show to be a name within the cluster.
 */
function mayBeExternal(name: string, access: ClientAccess, members: readonly Member[]): boolean {
  const labels = name.split(".");
  const hasTopLevelDomain = labels.length > 1 && /^[a-z]{2,}$/.test(labels.at(-1) ?? "");
  if (!hasTopLevelDomain || labels.includes("svc")) return false;
  const isPodName = labels.length === 2 && members.some((member) => member.name === labels[0]);
  const isInNamespace = labels.length === 2 && [access.namespace, "default"].includes(labels[1]);
  return !isPodName && !isInNamespace;
}
