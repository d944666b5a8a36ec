import { tlsVariablePattern } from "@leaderlab/check-model";
import type { ProgramCall } from "./program.ts";

/** Matches addresses and names for which no public CA issues a certificate. */
const privateHost = /^(?:[^.]*|[\d.]+|.*\.(?:local|localhost|localdomain|internal|svc|lan))$/;

/**
 * Returns whether a client may accept lnd's self-signed certificate. It may if it is passed a CA
 * file, has a TLS variable in its environment, or connects to a public host name.
 */
export function mayTrustLnd({ env, machine }: ProgramCall, host: string, caFile?: string): boolean {
  if (machine.node.state === "tls-changed") return false;
  if (caFile !== undefined) return !/\.(?:key|macaroon)$/.test(caFile);
  // A name such as lnd-0.lnd has a dot too, but does not end in a public suffix.
  const isPublic =
    !privateHost.test(host) && /\.(?:[a-z]{2}|com|net|org|dev|app|cloud)$/.test(host);
  return (
    isPublic || [...env].some(([name, value]) => value !== "" && tlsVariablePattern.test(name))
  );
}
