import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:http2";
import { test } from "node:test";
import * as etcd from "@leaderlab/proto/etcd";
import { createCertificate } from "../certificate.ts";
import { startPortMux } from "../port-mux.ts";
import { implement } from "../routing/handler.ts";
import { createRouter } from "../routing/router.ts";
import { createGrpcListener } from "./grpc-listener.ts";
import { frameMessage } from "./message-reader.ts";

const notBefore = Date.UTC(2026, 0, 1);

test("a call that arrives behind its client's GOAWAY is answered", async () => {
  const kv = implement(etcd.kv, { Range: () => ({}) });
  const router = createRouter({ implementations: [kv], onFault: assert.ifError });
  const tls = await createCertificate({
    curve: "P-256",
    hash: "SHA-256",
    name: [["CN", "etcd"]],
    dnsNames: ["localhost"],
    ipAddresses: ["127.0.0.1"],
    notBefore,
    notAfter: notBefore + 1,
    keyUsage: ["digitalSignature"],
    extendedKeyUsage: ["serverAuth"],
    serialNumber: new Uint8Array(16),
  });
  const http = { headers: () => ({}), serve: () => assert.fail("not gRPC") };
  await using mux = await startPortMux({
    tls,
    grpc: createGrpcListener(router, { http }).accept,
  });
  const session = connect(`https://127.0.0.1:${mux.port}`, { rejectUnauthorized: false });
  await once(session, "remoteSettings");
  const closed = once(session, "close");
  const stream = session.request({
    ":method": "POST",
    ":path": etcd.kv.methods.Range.path,
    "content-type": "application/grpc",
  });
  // Sends a GOAWAY, and then the headers that wait.
  session.close();
  stream.end(frameMessage(Buffer.alloc(0), false)).resume();
  const [trailers] = await once(stream, "trailers");
  assert.equal(trailers["grpc-status"], "0");
  await closed;
});
