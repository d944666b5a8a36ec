import { decodeText } from "@leaderlab/files";
import { parseBundle } from "@leaderlab/leader-proxy";
import { InputError } from "@leaderlab/options";
import { readInputFile } from "../files/read-file.ts";
import { readPem } from "../files/read-pem.ts";

const maxMacaroonBytes = 1024 * 1024;

export function readCertificates(path: string): Buffer {
  const pem = readPem(path, "cert");
  if (parseBundle(pem).length > 0) return pem;
  throw new InputError(`--cert: ${path} contains no valid certificate; pass lnd's tls.cert`);
}

/** Returns hex. Accepts lnd's binary file, and its hex or base64 as a Kubernetes secret or a script stores it. */
export function readMacaroon(path: string): string {
  const bytes = readInputFile(path, maxMacaroonBytes);
  const text = decodeText(bytes).replace(/\s/g, "");
  const candidates = [bytes, Buffer.from(text, "hex"), Buffer.from(text, "base64")];
  // A macaroon starts with its version, 2, and the tag of its location, 1.
  const macaroon = candidates.find(([version, tag]) => version === 2 && tag === 1);
  if (macaroon !== undefined) return macaroon.toString("hex");
  throw new InputError(`--macaroon: ${path} is not a macaroon; pass lnd's readonly.macaroon`);
}
