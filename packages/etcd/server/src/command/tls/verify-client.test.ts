import assert from "node:assert/strict";
import { test } from "node:test";
import type { TLSSocket } from "node:tls";
import type { TlsConfig } from "../config/etcd-config.ts";
import { createClientCheck } from "./verify-client.ts";

test("each reason for which OpenSSL distrusts a client is logged in Go's words", () => {
  const reasons = {
    CERT_HAS_EXPIRED: /x509: certificate has expired or is not yet valid/,
    CERT_NOT_YET_VALID: /x509: certificate has expired or is not yet valid/,
    INVALID_PURPOSE: /x509: certificate specifies an incompatible key usage/,
    DEPTH_ZERO_SELF_SIGNED_CERT: /x509: certificate signed by unknown authority/,
  };
  // The configuration only matters for trusted certificates.
  const check = createClientCheck({} as TlsConfig);
  for (const [authorizationError, reason] of Object.entries(reasons)) {
    const socket = { authorized: false, authorizationError, getPeerX509Certificate: () => ({}) };
    assert.match(check(socket as unknown as TLSSocket)?.message ?? "accepted", reason);
  }
});
