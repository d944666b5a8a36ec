import type { ConnectionOptions } from "node:tls";
import { readFile } from "@leaderlab/files";
import { goReadError } from "@leaderlab/golang";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";
import type { PostgresDsn } from "./postgres-dsn.ts";

const maxPemBytes = 4 * 1024 * 1024;

/**
 * Returns the TLS options for a DSN. `verify-ca` verifies the certificate chain, as does `require`
 * with a root certificate; `verify-full` also verifies the host name. Throws a `DatabaseError` if a
 * file cannot be read.
 */
export function getTlsOptions({ host, tls }: PostgresDsn): ConnectionOptions | false {
  if (tls === undefined) return false;
  const { mode, rootCertPath, certPath, keyPath, keyPassword } = tls;
  const isSystem = rootCertPath === "system";
  return {
    host,
    rejectUnauthorized: mode.startsWith("verify") || (mode === "require" && rootCertPath !== ""),
    ...(mode !== "verify-full" && !isSystem && { checkServerIdentity: () => undefined }),
    ...(rootCertPath !== "" && !isSystem && { ca: readPem("CA file", rootCertPath) }),
    ...(certPath !== "" && { cert: readPem("cert", certPath), key: readPem("sslkey", keyPath) }),
    ...(keyPassword !== "" && { passphrase: keyPassword }),
  };
}

function readPem(what: string, path: string): Buffer {
  try {
    return readFile(path, maxPemBytes);
  } catch (error) {
    throw new DatabaseError(
      postgresTexts.tlsConfig(`unable to read ${what}: ${goReadError(path, error)}`),
    );
  }
}
