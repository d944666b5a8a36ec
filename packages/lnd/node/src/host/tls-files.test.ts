import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { createSystemRandom, createVirtualClock } from "@leaderlab/clock";
import { posixOnly } from "@leaderlab/files/testing";
import { getRelease, latestRelease } from "../config/lnd-release.ts";
import { connectEtcd } from "./etcd-connection.ts";
import { loadTlsFiles } from "./tls-files.ts";

const dayMs = 86_400_000;
const startMs = Date.UTC(2026, 0, 1);

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-tls-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Loads the files at a given time; returns the log's lines too. */
async function load(options: { atMs?: number; autoRefresh?: boolean; extraIps?: string[] } = {}) {
  const { atMs = startMs, autoRefresh = false, extraIps = [] } = options;
  const lines: string[] = [];
  const config = {
    certPath: join(folder, "tls.cert"),
    keyPath: join(folder, "tls.key"),
    extraIps,
    extraDomains: ["lnd.example"],
    autoRefresh,
    disableAutofill: false,
    certDurationMs: 420 * dayMs,
  };
  const files = await loadTlsFiles(config, {
    release: latestRelease,
    clock: { unixNow: () => atMs },
    random: createSystemRandom(),
    log: (_level, _system, text) => lines.push(text),
  });
  return { files, lines, certificate: new X509Certificate(files.cert), config };
}

test("the files are created at the first start and reused at the next one", posixOnly, async () => {
  const first = await load();
  assert.deepEqual(first.lines, [
    "Generating TLS certificates...",
    "Done generating TLS certificates",
  ]);
  assert.equal(statSync(first.config.keyPath).mode & 0o777, 0o600);
  assert.equal(statSync(first.config.certPath).mode & 0o777, 0o644);
  assert.match(first.certificate.subjectAltName ?? "", /DNS:lnd\.example/);
  const again = await load({ extraIps: ["10.1.2.3"] });
  assert.equal(again.files.cert, first.files.cert);
  assert.deepEqual(again.lines, []);
});

test("an expired certificate is replaced, and its key with it", async () => {
  const first = await load();
  const last = await load({ atMs: startMs + 420 * dayMs - 1 });
  assert.equal(last.files.cert, first.files.cert);
  const late = await load({ atMs: startMs + 421 * dayMs });
  assert.notEqual(late.files.key, first.files.key);
  assert.deepEqual(late.lines, [
    "TLS certificate is expired or outdated, generating a new one",
    "Renewing TLS certificates...",
    "Done renewing TLS certificates",
  ]);
});

test("with --tlsautorefresh a certificate is replaced if its names have changed, and kept otherwise", async () => {
  const first = await load({ autoRefresh: true, extraIps: ["2001:db8:0::1"] });
  const same = await load({ autoRefresh: true, extraIps: ["2001:db8::1"] });
  assert.equal(same.files.cert, first.files.cert);
  const other = await load({ autoRefresh: true, extraIps: ["10.1.2.3"] });
  assert.match(other.certificate.subjectAltName ?? "", /IP Address:10\.1\.2\.3/);
  assert.notEqual(other.files.cert, first.files.cert);
});

test("an unreadable certificate is left unchanged", async () => {
  const { config } = await load();
  writeFileSync(config.certPath, "no certificate");
  const lines = [];
  const files = await loadTlsFiles(config, {
    release: latestRelease,
    clock: { unixNow: () => startMs },
    random: createSystemRandom(),
    log: (_level, _system, text) => lines.push(text),
  });
  assert.equal(files.cert, "no certificate");
  assert.equal(lines.length, 0);
});

test("a client certificate for etcd needs both of its files", () => {
  const config = {
    host: "",
    user: "",
    password: "",
    namespace: "",
    disableTls: false,
    insecureSkipVerify: false,
  };
  const missing = join(folder, "missing");
  for (const [certFile, keyFile, error] of [
    [missing, "", /must both be present/],
    ["", missing, /must both be present/],
    [missing, missing, /missing: no such file or directory/],
  ] as const) {
    assert.throws(
      () => connectEtcd({ ...config, certFile, keyFile }, [], createVirtualClock()),
      error,
    );
  }
});

test("half a pair is generated again only since lnd 0.20.1", async () => {
  const { config } = await load();
  rmSync(config.certPath);
  const deps = { clock: { unixNow: () => startMs }, random: createSystemRandom(), log: () => {} };
  const loadOn = (patch: number) =>
    loadTlsFiles(config, { ...deps, release: getRelease(`0.20.${patch}`) });
  await assert.rejects(loadOn(0), /tls.cert: no such file or directory/);
  assert.match((await loadOn(1)).cert, /BEGIN CERTIFICATE/);
});

test("an extra address that Go cannot parse is left out of the certificate", async () => {
  const { certificate } = await load({
    extraIps: ["fe80::7%eth0", "010.0.0.7", "lnd", "10.0.0.8"],
  });
  assert.equal(certificate.checkIP("10.0.0.8"), "10.0.0.8");
  for (const address of ["fe80::7", "10.0.0.7", "8.0.0.7"])
    assert.equal(certificate.checkIP(address), undefined);
});
