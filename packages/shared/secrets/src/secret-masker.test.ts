import assert from "node:assert/strict";
import { test } from "node:test";
import { maskSecrets, SecretMasker } from "./secret-masker.ts";

const modes = [{ isGreedy: false }, { isGreedy: true }];
const words =
  "abandon ability able about above absent absorb abstract absurd abuse access accident";

function assertMasked(secret: string, templates: readonly string[]): void {
  for (const template of templates) {
    for (const mode of modes) {
      const masked = maskSecrets(template.replace("§", secret), mode);
      assert.ok(masked.includes("***") && !masked.includes(secret.slice(-6)), masked);
    }
    assert.equal(maskSecrets(template.replace("§", secret)), template.replace("§", "***"));
  }
}

test("every name masks its value in every notation", () => {
  const names = ["password", "db.pass", "api-key", "token", "macaroon", "seed", "mnemonic", "auth"];
  for (const name of [...names, "credentials", "cookie", "passphrase", "macaroonrootkey"]) {
    assertMasked("c2VjcmV0LXZhbHVlLTE3", [
      `tool --${name} § --other`,
      `tool --${name}=§`,
      `export APP_${name.toUpperCase()}='§'`,
      `{"${name}": "§"}`,
      `${name}: §`,
    ]);
  }
});

test("a name that merely ends like bypass or compass is a secret's", () => {
  assertMasked("hunter2", ["DERBYPASS=§", "telecompass: §"]);
});

test("a login's password is masked, but not the default of a user name", () => {
  assertMasked("hunter2", ["proxy --etcd-user root:§"]);
  for (const text of [`--bitcoind.rpcuser=\${U:-bitcoin}`, "--run-as-user=lnd:lnd"])
    assert.equal(maskSecrets(text), text);
});

test("the password of a DSN is masked, whatever it contains", () => {
  for (const password of ["hunter2", "p@ss/hunter2", "a:b#hunter2"]) {
    assertMasked(password, ["postgres://lnd:§@db:5432/lnd", "redis://:§@h/0"]);
  }
  assertMasked("hunter2", ["app:§@tcp(db)/app", "host=db password=§ dbname=lnd"]);
});

test("all words of a seed are masked", () => {
  assertMasked(`${words} ${words}`, ["mnemonic=§", "seed: §", "--mnemonic §", "Seed phrase: §"]);
  assertMasked(words.replaceAll(" ", '", "'), ['{"cipher_seed_mnemonic": ["§"]}']);
});

test("macaroons and private keys are recognized without a name", () => {
  assertMasked("0201036c6e6402aabbccdd", ["using §."]);
  assertMasked("AgEDbG5kAvgBAwoQ", ["using § now"]);
  assertMasked(`tprv${"8".repeat(107)}`, ["key §"]);
  assertMasked("TUhjQ0FR\nRUVJ", [
    "-----BEGIN EC PRIVATE KEY-----\n§\n-----END EC PRIVATE KEY-----",
  ]);
  assertMasked("abandonn", ["word § isn't a part of default word list (index=0)"]);
});

test("paths, prose and the seed of a run are not secrets", () => {
  const harmless = [
    "lncli --macaroonpath /lnd/admin.macaroon --no-macaroons state",
    "./admin.macaroon:/root/.lnd/admin.macaroon:ro",
    "leaderlab sim --seed 123456",
    '{"seed": 123456}',
    "http://lnd:8080/a@b http://[::1]:80/a@b",
    "bypass=always",
    '{"db":"redis://db:6379/0","working":true,"id":"app@host"}',
  ];
  for (const text of harmless)
    for (const mode of modes) assert.equal(maskSecrets(text, mode), text);
  for (const text of [
    "cannot get macaroon: root key with id 0 doesn't exist",
    "--macaroon /lnd/admin.macaroon",
    "MACAROON=data/admin.macaroon",
    "proxy_pass http://auth:8080;",
  ]) {
    assert.equal(maskSecrets(text), text);
  }
});

test("a greedy masker also masks values that look like references", () => {
  const masked = maskSecrets("password=$ab&c token={x} auth: word", { isGreedy: true });
  assert.equal(masked, "password=*** token=*** auth: ***");
});

test("an argument is masked as a whole, except for the seed of a run", () => {
  const command = ["--macaroon", "a b", "--seed", "7", "--seed", "a1", "--token", "7", "SEED=7"];
  assert.equal(
    new SecretMasker({ isGreedy: true }).maskCommand(command).join(" "),
    "--macaroon *** --seed 7 --seed *** --token *** SEED=7",
  );
});

test("a password that is an ordinary word stays in prose, unless it is quoted", () => {
  const masker = new SecretMasker();
  masker.learn("--bitcoind.rpcpass=pass --db.password=hunter");
  assert.equal(
    masker.maskProse('It printed "pass" and hunter, so pass --force.', new Set(["pass"])),
    'It printed "***" and ***, so pass --force.',
  );
  assert.equal(masker.mask("echo pass"), "echo ***");
});

test("a long run of any pattern's beginning does not stall the search", () => {
  // Quadratic work on these would exceed the test runner's time limit.
  const beginnings = [
    "://a:",
    "-echo ",
    "pass=",
    'pass="',
    "seed: abc ",
    "lncli <",
    "word ",
    " ",
    "\\",
  ];
  for (const beginning of beginnings) {
    const text = `echo pass="${beginning.repeat(200_000 / beginning.length)}\npassword=hunter2`;
    assert.match(maskSecrets(text, { isGreedy: true }), /\npassword=\*\*\*$/);
  }
});

test("a password that is an ordinary word stays where it is part of a name", () => {
  const masker = new SecretMasker();
  masker.add("postgres");
  const words = new Set(["postgres", "db.backend=postgres"]);
  const names = "postgres://lnd@postgres/lnd db.postgres.timeout=0 db.backend=postgres";
  assert.equal(masker.mask(`${names} A=postgres postgres`, words), `${names} A=*** ***`);
});
