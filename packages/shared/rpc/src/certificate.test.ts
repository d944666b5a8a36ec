import assert from "node:assert/strict";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { test } from "node:test";
import { type CertificateRequest, createCertificate } from "./certificate.ts";

const request: CertificateRequest = {
  curve: "P-256",
  hash: "SHA-256",
  name: [
    ["O", "leaderlab test"],
    ["CN", "somewhere"],
  ],
  dnsNames: ["localhost"],
  ipAddresses: ["127.0.0.1"],
  notBefore: Date.UTC(2026, 0, 1),
  notAfter: Date.UTC(2027, 0, 1),
  keyUsage: ["digitalSignature", "certSign"],
  extendedKeyUsage: ["serverAuth"],
  serialNumber: Uint8Array.from({ length: 16 }, () => 1),
};

async function create(changes: Partial<CertificateRequest> = {}) {
  const { cert, key } = await createCertificate({ ...request, ...changes });
  const parsed = new X509Certificate(cert);
  assert.ok(parsed.verify(parsed.publicKey), "it is self-signed");
  assert.ok(parsed.checkPrivateKey(createPrivateKey(key)), "its key is the one beside it");
  return parsed;
}

test("each certificate has its own key, and contains what was requested", async () => {
  const [first, second] = [
    await create(),
    await create({ serialNumber: new Uint8Array(16).fill(2) }),
  ];
  const other = await create({ dnsNames: ["elsewhere"] });
  const again = await create();
  const names = "DNS:localhost, IP Address:127.0.0.1";
  assert.deepEqual(
    [first, second, other, again].map(({ subjectAltName }) => subjectAltName),
    [names, names, "DNS:elsewhere, IP Address:127.0.0.1", names],
  );
  assert.equal(
    new Set([first, second, other, again].map(({ fingerprint }) => fingerprint)).size,
    4,
  );
  assert.notEqual(first.serialNumber, second.serialNumber);
  assert.equal(first.subject, second.subject);
  assert.deepEqual(first.keyUsage, second.keyUsage);
});

test("key usage and basic constraints are critical extensions, as in Go's certificates", async () => {
  const hex = (await create({ keyUsage: ["keyEncipherment", "crlSign"] })).raw.toString("hex");
  // RFC 5280, section 4.2.1: the extension's id, TRUE for critical, and its value.
  assert.match(hex, /0603551d0f0101ff040403020122/, "bits 2 and 6");
  assert.match(hex, /0603551d130101ff040530030101ff/, "an authority");
});

test("every form of IP address is encoded, and a name must be ASCII", async () => {
  const ipAddresses = ["::", "::1", "1::", "fe80::a:1", "::ffff:1.2.3.4", "2001:db8:1:2:3:4:5:6"];
  const certificate = await create({ ipAddresses, notAfter: Date.UTC(2050, 0, 1) });
  for (const address of ipAddresses) assert.equal(certificate.checkIP(address), address);
  assert.equal(certificate.validToDate.getUTCFullYear(), 2050);
  await assert.rejects(create({ dnsNames: ["bücher.example"] }), /Punycode/);
});
