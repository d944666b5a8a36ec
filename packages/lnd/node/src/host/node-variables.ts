import { tryReadText } from "@leaderlab/files";
import { toPortablePath } from "@leaderlab/files/system";

type ClientSetting = "grpcHost" | "restUrl" | "certPath" | "macaroonPath" | "network";

/** Returns the environment variables for connecting to a node. A missing file gives empty values. */
export function toNodeVariables(
  node: Readonly<Record<ClientSetting, string>> & { readonly pubkey?: string },
): Readonly<Record<string, string>> {
  const read = (path: string) => Buffer.from(tryReadText(path, "hex") ?? "", "hex");
  const [cert, macaroon] = [read(node.certPath), read(node.macaroonPath)];
  return {
    LND_GRPC_HOST: node.grpcHost,
    LND_REST_URL: node.restUrl,
    // Dotenv libraries would read the `\n` of `\nodes` as a line break.
    LND_CERT_PATH: toPortablePath(node.certPath),
    LND_MACAROON_PATH: toPortablePath(node.macaroonPath),
    LND_NETWORK: node.network,
    ...(node.pubkey !== undefined && { LND_PUBKEY: node.pubkey }),
    LND_CERT_HEX: cert.toString("hex"),
    LND_CERT_BASE64: cert.toString("base64"),
    LND_MACAROON_HEX: macaroon.toString("hex"),
    LND_MACAROON_BASE64: macaroon.toString("base64"),
  };
}
