import type { ClusterNode } from "@leaderlab/cluster-core";
import { toGrpcHost } from "@leaderlab/rpc";

const placeholders = new Map<string, (node: ClusterNode) => string>([
  ["grpc-host", (node) => toGrpcHost(node.rpcAddress)],
  ["host", (node) => node.rpcAddress.replace(/:\d+$/, "")],
  ["port", (node) => node.rpcAddress.replace(/.*:/, "")],
  ["rest-url", (node) => node.restUrl],
  ["cert-path", (node) => node.certPath],
  ["cert-hex", (node) => Buffer.from(node.cert).toString("hex")],
  ["cert-base64", (node) => Buffer.from(node.cert).toString("base64")],
  ["macaroon-path", (node) => node.macaroonPath],
  ["macaroon-hex", (node) => node.macaroon],
  ["macaroon-base64", (node) => Buffer.from(node.macaroon, "hex").toString("base64")],
]);
const pattern = /\{(peer-)?([a-z][a-z0-9-]*)\}/g;

/** The placeholders for the program's node, as a list for help texts. A `peer-` prefix selects the peer. */
export const nodePlaceholders = [...placeholders.keys()].map((name) => `{${name}}`).join(", ");

/**
 * The variables that the program receives besides those of a lab's `.env`: LND_PEER_GRPC_HOST and
 * so on.
 */
export const defaultVariables = [...placeholders.keys()]
  .filter((name) => !/^(host|port)$/.test(name))
  .map((name) => `peer-${name}`)
  .map((name) => [`LND_${name.toUpperCase().replaceAll("-", "_")}`, `{${name}}`] as const);

/** Returns the first `{word}` that is not a known placeholder. */
export function unknownPlaceholder(text: string): string | undefined {
  return [...text.matchAll(pattern)].find((match) => !placeholders.has(match[2] ?? ""))?.[0];
}

/** Substitutes known placeholders and leaves other braces unchanged. */
export function fillPlaceholders(text: string, node: ClusterNode, peer: ClusterNode): string {
  return text.replaceAll(
    pattern,
    (placeholder, isPeer, name) => placeholders.get(name)?.(isPeer ? peer : node) ?? placeholder,
  );
}
