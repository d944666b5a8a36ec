import { tryReadText } from "@leaderlab/files";
import type { HeldNode, HeldPorts } from "../../lab/held-node.ts";

/** Returns the environment variables for connecting to a node, named as in a lab's `.env`. */
export function listNodeVariables(
  { certificatePath, macaroonPath }: HeldNode,
  { rest, rpc }: HeldPorts,
): Readonly<Record<string, string>> {
  const files = Object.entries({ CERT: certificatePath, MACAROON: macaroonPath }).flatMap(
    ([name, path]) => {
      const hex = tryReadText(path, "hex") ?? "";
      const forms = { PATH: path, HEX: hex, BASE64: Buffer.from(hex, "hex").toString("base64") };
      return Object.entries(forms).map(([form, value]) => [`LND_${name}_${form}`, value]);
    },
  );
  return {
    LND_GRPC_HOST: `127.0.0.1:${rpc}`,
    LND_REST_URL: `https://127.0.0.1:${rest}`,
    LND_NETWORK: "regtest",
    ...Object.fromEntries(files),
  };
}
