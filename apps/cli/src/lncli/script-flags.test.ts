import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import type { LabInfo } from "@leaderlab/lab-core/folder";
import { toNodeArguments } from "./script-flags.ts";

const folder = mkdtempSync(join(tmpdir(), "script-flags-"));
after(() => rmSync(folder, { recursive: true }));
const nodes = ["alice", "bob"].map((name, index) => ({
  name,
  role: "peer",
  lndDir: name,
  grpcHost: `localhost:${5000 + index}`,
  macaroonPath: join(folder, "admin.macaroon"),
}));
const lab = { network: "regtest", nodes, proxy: null } as unknown as LabInfo;
const expand = (name: string | undefined, line: string) =>
  toNodeArguments(lab, name, line.split(" ")).join(" ");
const [alice, bob] = nodes.map(
  ({ lndDir, grpcHost }) => `--network=regtest --lnddir=${lndDir} --rpcserver=${grpcHost}`,
);

test("the lab replaces a container's paths and addresses, in each spelling", () => {
  for (const flags of [
    "--network regtest --rpcserver=lnd-2:10009",
    "-n regtest -lnddir /root/.lnd --rpcserver localhost:5000",
    "-n=regtest --tlscertpath=/home/lnd/.lnd/tls.cert",
  ]) {
    assert.equal(expand("bob", `${flags} getinfo`), `${bob} getinfo`);
  }
  assert.equal(
    expand("bob", "--no-macaroons --chain bitcoin --lnddir /x addinvoice --memo --lnddir"),
    `${bob} --no-macaroons --chain bitcoin addinvoice --memo --lnddir`,
  );
});

test("without --node, --rpcserver selects the node", () => {
  for (const server of ["bob", "bob:10009", "127.0.0.1:5001", "5001"])
    assert.equal(expand(undefined, `--rpcserver=${server} state`), `${bob} state`);
  assert.equal(expand(undefined, "--rpcserver=localhost:10009 state"), `${alice} state`);
  assert.match(
    expand(undefined, "--rpcserver=localhost:7 state"),
    /=alice --rpcserver=localhost:7 /,
  );
  assert.throws(() => expand(undefined, "--rpcserver=carol:10009 state"), /no node carol/);
});

test("a container's macaroon is the node's macaroon of that name", () => {
  const own = join(folder, "readonly.macaroon");
  writeFileSync(own, "");
  const pathOf = (path: string) => toNodeArguments(lab, "bob", ["--macaroonpath", path]).at(-1);
  assert.equal(pathOf(join(folder, "container/readonly.macaroon")), `--macaroonpath=${own}`);
  assert.equal(pathOf("baked.macaroon"), "--macaroonpath=baked.macaroon");
});

test("another network is refused", () => {
  assert.throws(() => expand("bob", "--network=simnet state"), /runs on regtest, not simnet/);
});
