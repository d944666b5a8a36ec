import assert from "node:assert/strict";
import { once } from "node:events";
import { createSecureServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import { createCertificate } from "@leaderlab/rpc/certificate";

/** Calls a TLS server on 127.0.0.1 that answers NOT_FOUND, and whose certificate is for `ip` and localhost. */
async function callOverTls(t: TestContext, ip: string) {
  const { cert, key } = await createCertificate({
    curve: "P-256",
    hash: "SHA-256",
    name: [["CN", "etcd"]],
    dnsNames: ["localhost"],
    ipAddresses: [ip],
    notBefore: 0,
    notAfter: Date.UTC(2200, 0),
    keyUsage: ["digitalSignature", "certSign"],
    extendedKeyUsage: ["serverAuth"],
    serialNumber: Uint8Array.of(1),
  });
  const serverNames: unknown[] = [];
  const server = createSecureServer({ cert, key })
    .on("secureConnection", (socket) => serverNames.push(socket.servername))
    .on("stream", (stream: ServerHttp2Stream) => {
      const headers = { ":status": 200, "content-type": "application/grpc", "grpc-status": "5" };
      stream.on("error", () => {}).respond(headers, { endStream: true });
    })
    .listen(0, "127.0.0.1");
  await once(server, "listening");
  const client = createEtcd3Client({
    endpoints: [`https://127.0.0.1:${(server.address() as AddressInfo).port}`],
    clock: createVirtualClock(),
    tls: { ca: Buffer.from(cert) },
  });
  t.after(() => {
    client.close();
    server.close();
  });
  return { error: await client.grant(5).catch((error) => error), serverNames };
}

test("TLS to an IP address does not send the address as the server name", async (t) => {
  const { error, serverNames } = await callOverTls(t, "127.0.0.1");
  assert.equal(error.code, "NOT_FOUND");
  assert.deepEqual(serverNames, ["localhost"]);
});

test("the certificate is verified against the address, not against the placeholder name", async (t) => {
  const { error } = await callOverTls(t, "127.0.0.2");
  assert.equal(error.code, "UNAVAILABLE");
  assert.match(error.message, /does not match certificate/);
});
