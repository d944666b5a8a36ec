import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import type { TLSSocket } from "node:tls";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { posixOnly } from "@leaderlab/files/testing";
import { NoTlsRecordError } from "@leaderlab/rpc";
import { createCertificate } from "@leaderlab/rpc/certificate";
import { logRejected } from "../../api/listeners/log-rejected.ts";
import { silentLog } from "../../common/log.ts";
import { parsedFlags, recordingLog } from "../../testing/parsed-flags.ts";
import type { TlsConfig } from "../config/etcd-config.ts";
import { makeAutoTls } from "./auto-tls.ts";
import { clientTls } from "./client-tls.ts";
import { revokedSerials } from "./revoked-serials.ts";
import { createClientCheck } from "./verify-client.ts";

const folder = mkdtempSync(join(tmpdir(), "client-tls-"));
after(() => rmSync(folder, { recursive: true }));

function fileOf(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const newPair = () =>
  createCertificate({
    curve: "P-256",
    hash: "SHA-256",
    name: [["CN", "alice"]],
    dnsNames: ["lab"],
    ipAddresses: ["127.0.0.1"],
    notBefore: 0,
    notAfter: 1000,
    keyUsage: ["digitalSignature"],
    extendedKeyUsage: ["clientAuth"],
    serialNumber: Uint8Array.of(0x2a),
  });
const [pair, other] = [await newPair(), await newPair()];
const [certFile, keyFile] = [fileOf("cert.pem", pair.cert), fileOf("key.pem", pair.key)];
const keys: TlsConfig = { ...(await parsedFlags()).config.tls, certFile, keyFile };

/** A DER value (X.690, section 8.1). */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size = length < 128 ? [length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}

/** A revocation list with only the parts that are read, and this kind of time. */
function revocationList(serials: readonly number[], timeTag = 0x17): Buffer {
  const entries = serials.map((serial) => der(0x30, der(2, Buffer.of(serial))));
  const revoked = entries.length === 0 ? der(0xa0, der(0x30)) : der(0x30, ...entries);
  return der(0x30, der(0x30, der(0x30), der(0x30), der(timeTag), revoked));
}

test("unusable keys are refused with the texts of Go and etcd", () => {
  const [empty, otherKey] = [fileOf("empty", "text"), fileOf("other.pem", other.key)];
  for (const [changes, text] of [
    [{ keyFile: "" }, /KeyFile and CertFile must both be present/],
    [{ certFile: empty }, /: tls: failed to find any PEM data in certificate input$/],
    [{ keyFile: empty }, /: tls: failed to find any PEM data in key input$/],
    [{ certFile: keyFile }, /failed to find "CERTIFICATE" PEM block/],
    [{ keyFile: certFile }, /failed to find PEM block with type ending in "PRIVATE KEY"/],
    [{ keyFile: otherKey }, /private key does not match public key/],
    [{ clientCertFile: certFile }, /must both be present or both absent/],
    [{ clientCertFile: certFile, clientKeyFile: otherKey }, /does not match/],
    [{ allowedCommonNames: ["a"], allowedHostnames: ["b"] }, /\(cns=\["a"\], hostnames=\["b"\]\)/],
  ] as const) {
    assert.throws(() => clientTls({ ...keys, ...changes }, silentLog), text);
  }
});

test("clients are asked for a certificate with --client-cert-auth or a trusted authority", () => {
  const asks = (changes: Partial<TlsConfig>) =>
    clientTls({ ...keys, ...changes }, silentLog).requestCert;
  assert.deepEqual(
    [asks({}), asks({ clientCertAuth: true }), asks({ trustedCaFile: certFile })],
    [undefined, true, true],
  );
});

test("files that are missing or broken at a handshake are logged, and read again at the next", () => {
  const { log, messages } = recordingLog();
  const { refresh } = clientTls({ ...keys, certFile: fileOf("changing", pair.cert) }, log);
  assert.ok(refresh);
  assert.equal(refresh(), undefined);
  rmSync(join(folder, "changing"));
  assert.throws(refresh, /no such file/);
  fileOf("changing", "text");
  assert.throws(refresh, /failed to find any PEM data/);
  assert.deepEqual(messages(), [
    "failed to find peer cert files",
    "failed to create peer certificate",
  ]);
  fileOf("changing", `${pair.cert}\n`);
  assert.deepEqual([String(refresh()?.key), refresh()], [pair.key, undefined]);
});

function refusalOf(changes: Partial<TlsConfig>): Error | undefined {
  const socket = { authorized: true, getPeerX509Certificate: () => new X509Certificate(pair.cert) };
  return createClientCheck({ ...keys, ...changes })(socket as unknown as TLSSocket);
}

test(
  "a trusted client needs an allowed name, and a certificate that is not revoked",
  posixOnly,
  () => {
    const failed = "client certificate authentication failed";
    for (const [changes, text] of [
      [{}],
      [{ allowedCommonNames: ["alice"] }],
      [{ allowedCommonNames: ["lab"] }, failed],
      [{ allowedHostnames: ["other", "lab"] }],
      [{ allowedHostnames: ["127.0.0.1"] }],
      [{ allowedHostnames: ["alice", "127.0.0.2"] }, failed],
      [{ crlFile: fileOf("others.crl", revocationList([1])) }],
      [
        { crlFile: fileOf("own.crl", revocationList([1, 0x2a])) },
        "transport: certificate serial 2a revoked",
      ],
      [{ crlFile: certFile }, "x509: malformed crl"],
      [{ crlFile: join(folder, "none") }, `open ${folder}/none: no such file or directory`],
    ] as const) {
      assert.equal(refusalOf(changes)?.message, text, JSON.stringify(changes));
    }
  },
);

test("a revocation list may be empty or long, with either kind of time", () => {
  const many = Array.from({ length: 100 }, (_, at) => at + 1);
  assert.equal(revokedSerials(revocationList([])).size, 0);
  assert.deepEqual(
    [...revokedSerials(revocationList(many, 0x18))],
    many.map((serial) => serial.toString(16)),
  );
  const withoutSerial = der(0x30, der(0x30, der(0x17), der(0x30, der(0x30, der(0x17)))));
  assert.throws(() => revokedSerials(withoutSerial), /malformed serial number/);
  for (const wrong of [
    der(0x31, der(0x30)),
    der(0x30, der(0x31)),
    Buffer.from("308500000000023000", "hex"),
  ]) {
    assert.throws(() => revokedSerials(wrong), /malformed crl/);
  }
});

test("a rejected client is logged with the names of its certificate", () => {
  const { log, lines } = recordingLog();
  const error = refusalOf({ allowedCommonNames: ["bob"] }) ?? assert.fail("accepted");
  logRejected(log, {
    error,
    peer: "a:1",
    socket: Object.assign(new Socket(), { servername: "etcd" }),
  });
  logRejected(log, { error: new NoTlsRecordError(), peer: "a:1", socket: new Socket() });
  const common = {
    level: "warn",
    msg: "rejected connection on client endpoint",
    "remote-addr": "a:1",
  };
  assert.deepEqual(lines, [
    {
      ...common,
      "server-name": "etcd",
      "ip-addresses": ["127.0.0.1"],
      "dns-names": ["lab"],
      error: error.message,
    },
    { ...common, "server-name": "", error: "tls: first record does not look like a TLS handshake" },
  ]);
});

test(
  "--auto-tls creates a private key and a certificate for its hosts once, and asks clients for none",
  posixOnly,
  async () => {
    const { config } = await parsedFlags(
      `--data-dir=${folder}/auto`,
      "--listen-client-urls=https://[::1]:1,https://localhost:1",
      "--listen-client-http-urls=https://localhost:2",
      "--advertise-client-urls=https://lab:1",
      "--self-signed-cert-validity=2",
      "--client-cert-auth",
    );
    const { log, messages } = recordingLog();
    const parts = {
      clock: createVirtualClock(Date.UTC(2025, 0)),
      random: createSeededRandom(1),
      log,
    };
    const made = await makeAutoTls(config, parts);
    const { subjectAltName, validTo, serialNumber } = new X509Certificate(
      readFileSync(made.certFile),
    );
    assert.equal(subjectAltName, "DNS:localhost, IP Address:0:0:0:0:0:0:0:1");
    assert.deepEqual(
      [Date.parse(validTo), made.clientCertAuth, serialNumber.length],
      [Date.UTC(2027, 0), false, 32],
    );
    assert.deepEqual(
      [made.keyFile, config.dataDir].map((path) => statSync(path).mode & 0o777),
      [0o600, 0o700],
    );
    await makeAutoTls(config, parts);
    assert.deepEqual(messages(), [
      "automatically generate certificates",
      "created cert file",
      "created key file",
    ]);
    rmSync(made.keyFile);
    await makeAutoTls(config, parts);
    assert.equal(messages().length, 6, "half a pair is replaced");
  },
);
