import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { readApiHistory, withRelease } from "../scripts/api-history.ts";
import { readCheckout } from "../scripts/read-checkout.ts";
import { readSurface } from "../scripts/read-surface.ts";

test("the .proto files have everything that a release in the history has", () => {
  const ours = readSurface(fileURLToPath(new URL("../protos/lnd", import.meta.url)));
  const missing = [...readApiHistory().rows]
    .filter(([key, cells]) => !ours.has(key) && cells.slice(0, -1).some((cell) => cell !== "-"))
    .map(([key]) => key);
  assert.deepEqual(missing, []);
});

test("a new minor version gets a column before master, and a new patch replaces its column", () => {
  const ours = new Map(Object.entries({ kept: "yes", gone: "yes" }));
  const theirs = new Map(Object.entries({ kept: "yes", added: "yes" }));
  const history = { releases: ["0.21.0", "master"], rows: new Map() };
  const { releases, rows } = withRelease(history, "0.22.0", { theirs, ours });
  assert.deepEqual(releases, ["0.21.0", "0.22.0", "master"]);
  assert.deepEqual(Object.fromEntries(rows), {
    added: ["-", "yes", "-"],
    gone: ["yes", "-", "yes"],
  });
  assert.deepEqual(withRelease(history, "0.21.3", { theirs, ours }).releases, ["0.21.3", "master"]);
});

test("a checkout of lnd gives its release and its API, and another folder gives nothing", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lnd-checkout-"));
  t.after(() => rm(folder, { recursive: true }));
  assert.equal(readCheckout(folder), undefined);
  for (const name of ["build", "lnrpc"]) await mkdir(join(folder, name));
  const proto = 'syntax = "proto3"; package lnrpc; message Invoice { string memo = 1; }';
  await writeFile(join(folder, "lnrpc", "lightning.proto"), proto);
  const readWithPatch = async (patch: string) => {
    const source = `AppMajor uint = 0\nAppMinor uint = 22\nAppPatch uint = ${patch}\n`;
    await writeFile(join(folder, "build", "version.go"), source);
    return readCheckout(folder);
  };
  const api = new Map([["field lnrpc.Invoice.memo", "yes"]]);
  assert.deepEqual(await readWithPatch("02"), { release: "0.22.2", api });
  assert.deepEqual(await readWithPatch("99"), { release: "master", api });
  assert.equal(await readWithPatch("unknown"), undefined);
});
