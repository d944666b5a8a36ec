import type { Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { goHandshakeError, goTexts } from "@leaderlab/golang";
import { NoTlsRecordError } from "@leaderlab/rpc";
import type { Log } from "../../common/log.ts";
import { ClientCertificateError } from "./client-certificate-error.ts";

/** A client that a TLS port rejected. */
export interface RejectedClient {
  readonly error: Error;
  readonly peer: string;
  readonly socket: Socket | TLSSocket;
}

/**
 * Logs a failed TLS handshake. A plain disconnect is logged only at debug level. Mirrors: etcd
 * embed setupLogging.
 */
export function logRejected(log: Log, { error, peer, socket }: RejectedClient): void {
  const reason = toGoMessage(error);
  const serverName = "servername" in socket ? socket.servername : undefined;
  log(reason === goTexts.eof ? "debug" : "warn", "rejected connection on client endpoint", {
    "remote-addr": peer,
    "server-name": typeof serverName === "string" ? serverName : "",
    ...(error instanceof ClientCertificateError && error.names),
    error: reason,
  });
}

function toGoMessage(error: Error): string {
  if (error instanceof ClientCertificateError) return error.message;
  return error instanceof NoTlsRecordError ? goTexts.noTlsRecord : goHandshakeError(error);
}
