import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { awaitEvent } from "../timeline/await-event.ts";
import { startCluster } from "./cluster.ts";

const timeout = 60_000;

test("a cluster with a proxy needs no clock, randomness or folder, and removes its files", {
  timeout,
}, async () => {
  let certPath: string;
  {
    await using cluster = await startCluster({ nodes: 2, proxy: {} });
    await awaitEvent(
      cluster.timeline,
      (event) => event.kind === "proxyTurned" && event.to === "lnd-1",
    );
    assert.equal(cluster.time.mode, "real");
    certPath = cluster.node("lnd-1").certPath;
    assert.ok(existsSync(certPath));
  }
  assert.equal(existsSync(certPath), false);
});

test("a cluster that cannot start leaves no files behind", { timeout }, async (t) => {
  const usual = process.env["TMPDIR"];
  const place = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  process.env["TMPDIR"] = place;
  const server = createServer().listen(0, "127.0.0.1");
  t.after(() => {
    server.close();
    if (usual === undefined) delete process.env["TMPDIR"];
    else process.env["TMPDIR"] = usual;
    rmSync(place, { recursive: true });
  });
  await new Promise((resolve) => server.once("listening", resolve));
  const { port } = server.address() as { readonly port: number };
  await assert.rejects(startCluster({ etcdPort: port }), { code: "EADDRINUSE" });
  await assert.rejects(startCluster({ restPort: port }), /address already in use/);
  assert.deepEqual(readdirSync(place), []);
});
