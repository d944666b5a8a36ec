import type { Lnd } from "@leaderlab/lnd-sim";

const placeholders = new Map<string, (node: Lnd) => string>([
  ["address", (node) => node.rpcAddress],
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

/** The placeholders of the program's node; with `peer-` in front they describe its peer. */
export const nodePlaceholders = [...placeholders.keys()].map((name) => `{${name}}`).join(", ");

/** The variables that a program always gets: LND_ADDRESS, LND_PEER_ADDRESS and so on. */
export const defaultVariables = [
  "address",
  "rest-url",
  "cert-path",
  "macaroon-path",
  "macaroon-hex",
]
  .flatMap((name) => [name, `peer-${name}`])
  .map((name) => [`LND_${name.toUpperCase().replaceAll("-", "_")}`, `{${name}}`] as const);

/** The first word in braces that is not a placeholder. */
export function unknownPlaceholder(text: string): string | undefined {
  return [...text.matchAll(pattern)].find((match) => !placeholders.has(match[2] ?? ""))?.[0];
}

/** Replaces the placeholders; other braces stay. */
export function fillPlaceholders(text: string, node: Lnd, peer: Lnd): string {
  return text.replaceAll(
    pattern,
    (whole, isPeer, name) => placeholders.get(name)?.(isPeer ? peer : node) ?? whole,
  );
}
