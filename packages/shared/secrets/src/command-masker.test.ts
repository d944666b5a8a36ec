import assert from "node:assert/strict";
import { test } from "node:test";
import { createCommandMasker } from "./command-masker.ts";

test("a password from the command line is masked in a sentence and in JSON", () => {
  for (const password of ["hunter2", "x", "p@ss/w:rd", "$ecret", "it's", 'a"b', "/slash"]) {
    const dsn = `postgres://lnd:${password}@db/lnd`;
    const mask = createCommandMasker(["--postgres", dsn]);
    assert.equal(mask(`Unexpected '${dsn}'.`), "Unexpected 'postgres://lnd:***@db/lnd'.");
    assert.equal(JSON.parse(mask(JSON.stringify({ dsn }))).dsn, "postgres://lnd:***@db/lnd");
  }
});

test("every password of an argument is masked, also if only a part of it is printed", () => {
  const dsns = ["postgres://a:first@db/lnd", "postgres://b:second@db/lnd"];
  const others = ["host=db password='third one'", "--lnd-flag=--tor.password=fourth"];
  const mask = createCommandMasker([dsns.join(), ...others]);
  for (const text of [dsns.join(), ...dsns, ...others, "bad flag --tor.password=fourth."])
    assert.doesNotMatch(mask(text), /first|second|third|fourth/);
});

test("a DSN's password is masked after a login with @, and beyond an escaped quote or space", () => {
  for (const dsn of [
    "postgres://lnd@server:first-second@db/lnd",
    String.raw`host=db password='first\' second' port=5432`,
    String.raw`host=db password=first\ second port=5432`,
  ]) {
    const mask = createCommandMasker([dsn]);
    for (const text of [`Unexpected '${dsn}'.`, JSON.stringify({ dsn })])
      assert.doesNotMatch(mask(text), /first|second/);
  }
  const withoutPassword = "postgres://lnd@db:5432/lnd?application_name=a@b";
  assert.equal(createCommandMasker([withoutPassword])(withoutPassword), withoutPassword);
});

test("secrets that the user did not pass, paths and ordinary words are printed", () => {
  const mask = createCommandMasker([
    "postgres://postgres:postgres@db/lnd",
    "redis://a:0@db",
    "--macaroon=/lnd/admin",
    "--seed=7",
  ]);
  for (const text of [
    "--postgres requires --db postgres",
    "LND_MACAROON_HEX=0201036c6e6402aabb\nBITCOIND_RPC_PASSWORD=c2VjcmV0",
    "--password takes a value",
    "cannot read --macaroon=/lnd/admin",
    "leaderlab sim --seed=7",
  ])
    assert.equal(mask(text), text);
});

test("a password garbles no word, hash or name that happens to equal it or end in it", () => {
  for (const [text, ...argv] of [
    ["Active chain: bitcoin", "--bitcoind.rpcpass", "bitcoin"],
    ["bypass the pass", "--bitcoind.rpcpass", "pass"],
    ["block 00ffabc123", "-rpcpassword=abc123"],
    ["/data/regtest1/tls.cert", "--lnddir=/data/regtest1", "--bitcoind.rpcpass=regtest1"],
    ["postgres://lnd@db/regtest1", "postgres://lnd:regtest1@db/regtest1"],
    ["cluster1 has started", "--initial-cluster-token", "etcd-cluster1", "--name=cluster1"],
  ] as const)
    assert.equal(createCommandMasker(argv)(text), text);
  const mask = createCommandMasker(["--rpcpass", "bitcoin", "--password=dir1x2", "--dir=dir1x2"]);
  assert.equal(mask("--rpcpass bitcoin --password=dir1x2"), "--rpcpass *** --password=***");
});
