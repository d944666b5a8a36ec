import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { TLSSocket } from "node:tls";
import { createVirtualClock } from "@leaderlab/clock";
import { createCertificate } from "@leaderlab/rpc/certificate";
import { openPostgres } from "../testing/open-postgres.ts";

const files = await createCertificate({
  curve: "P-256",
  hash: "SHA-256",
  name: [["O", "test"]],
  dnsNames: ["localhost"],
  ipAddresses: [],
  notBefore: Date.UTC(2020, 0),
  notAfter: Date.UTC(2120, 0),
  keyUsage: ["digitalSignature", "certSign"],
  extendedKeyUsage: ["serverAuth"],
  serialNumber: Buffer.alloc(16, 1),
});
const folder = mkdtempSync(join(tmpdir(), "postgres-tls-"));
const root = join(folder, "root.crt");
writeFileSync(root, files.cert);

/** Negotiates TLS as Postgres does, and answers the login with the error "connected". */
const server = createServer((socket) =>
  socket.once("data", () => {
    socket.write("S");
    const secure = new TLSSocket(socket, { isServer: true, ...files }).on("error", () => {});
    secure.once("data", () => secure.end("E\0\0\0\x1eSFATAL\0C28000\0Mconnected\0\0"));
  }),
).listen(0, "127.0.0.1");
await once(server, "listening");
after(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

test("sslmode decides whether the server's authority and name are verified", async () => {
  const { port } = server.address() as AddressInfo;
  const parts = {
    clock: createVirtualClock(),
    signal: new AbortController().signal,
  };
  for (const [settings, outcome] of [
    ["sslmode=require", /FATAL: connected/],
    ["sslmode=verify-ca", /signed by unknown authority/],
    ["sslmode=verify-full host=localhost", /signed by unknown authority/],
    [`sslmode=verify-ca sslrootcert=${root}`, /FATAL: connected/],
    [`sslmode=verify-full sslrootcert=${root}`, /not valid for 127\.0\.0\.1/],
    [`sslmode=verify-full sslrootcert=${root} host=localhost`, /FATAL: connected/],
    [`sslmode=verify-full sslrootcert=${root}x`, /unable to read CA file/],
    ["sslmode=verify_full", /sslmode is invalid/],
  ] as const) {
    const dsn = `host=127.0.0.1 port=${port} ${settings}`;
    await assert.rejects(openPostgres(dsn, parts), outcome);
  }
});
