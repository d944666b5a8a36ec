import assert from "node:assert/strict";
import { test } from "node:test";
import type { LedgerNode } from "@leaderlab/ledger";
import { acceptsPeersAt, parsePeerAddress } from "./peer-address.ts";

const accepts = (host: string, ports: readonly number[] = []) =>
  acceptsPeersAt({ address: "127.0.0.1:9737", ports } as LedgerNode, parsePeerAddress(host));

test("a node is reached at the default port of any container, and at its own port anywhere", () => {
  const reachable = ["bob", "bob:9735", "lnbits-lnd-1-1", "a_b.local", "172.18.0.3", "bob:9737"];
  for (const host of [...reachable, "localhost:9737"]) assert.equal(accepts(host), true, host);
  for (const host of ["localhost", "127.0.0.1:9735", "[::1]:9735", "bob:10009"])
    assert.equal(accepts(host), false, host);
});

test("--listen replaces the default port", () => {
  assert.deepEqual([accepts("bob", [9000]), accepts("bob:9000", [9000])], [false, true]);
});
