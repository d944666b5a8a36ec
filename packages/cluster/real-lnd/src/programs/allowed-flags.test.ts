import assert from "node:assert/strict";
import { test } from "node:test";
import { findRefusedLabFlags } from "./allowed-flags.ts";

test("a lab passes the flags that only change how lnd behaves", () => {
  const flags = ["--accept-keysend", "--no-macaroons", "--alias=shop", "--debuglevel=debug"];
  assert.deepEqual(findRefusedLabFlags(flags), []);
});

test("a lab refuses each flag that names a file, an address or a network, without its value", () => {
  const names = `--lnddir --datadir --configfile --logdir --tlscertpath --adminmacaroonpath
    --backupfilepath --wallet-unlock-password-file --bitcoin.mainnet --bitcoin.signet --bitcoin.node
    --btcd.rpchost --listen --rpclisten --restlisten --externalip --nat --tor.active --addpeer
    --fee.url --db.backend --db.postgres.dsn --db.postgres.timeout --db.etcd.pass --cluster.id
    --remotesigner.enable --letsencryptdomain --pprof.profile --flag-of-a-newer-lnd -C`.split(
    /\s+/,
  );
  assert.deepEqual(findRefusedLabFlags(names.map((name) => `${name}=secret`)), names);
});

test("a lab refuses a bare word, which lnd could take for the value of the flag before it", () => {
  assert.deepEqual(findRefusedLabFlags(["--alias", "shop"]), ["shop"]);
});
