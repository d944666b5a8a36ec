import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { startRunningEtcd } from "../testing/running-etcd.ts";

test("in an empty data directory etcd is a new member, and --auto-tls names the host it listens on", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  t.after(() => rmSync(folder, { recursive: true }));
  await using etcd = await startRunningEtcd("https://127.0.0.1:0", [
    "--auto-tls",
    `--data-dir=${folder}`,
  ]);
  const certificate = new X509Certificate(readFileSync(join(folder, "fixtures/client/cert.pem")));
  assert.equal(certificate.subjectAltName, "IP Address:127.0.0.1");
  assert.deepEqual(
    etcd.lines().flatMap((line) => line["member-initialized"] ?? []),
    [false],
  );
});

test("an initial cluster of two processes is refused, with the flag to use instead", async () => {
  const cluster = "--initial-cluster=default=http://localhost:2380,other=http://localhost:2381";
  const started = startRunningEtcd("http://127.0.0.1:0", [cluster]).then((etcd) => etcd.stop());
  await assert.rejects(started, /--members 2 starts all members/);
});
