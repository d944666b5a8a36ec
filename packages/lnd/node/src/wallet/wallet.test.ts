import assert from "node:assert/strict";
import { createDecipheriv, createHash, scryptSync } from "node:crypto";
import { test } from "node:test";
import { createSystemRandom } from "@leaderlab/clock";
import { scryptKey } from "#crypto";
import { viewBuckets } from "../db/buckets.ts";
import { createMemoryStore } from "../db/memory-store.ts";
import {
  changeWalletPassword,
  createWallet,
  decrypt,
  encrypt,
  findWallet,
  unlockWallet,
} from "./wallet.ts";

const tools = { random: createSystemRandom(), deriveKey: scryptKey };
const password = Buffer.from("a password");
const entropy = Buffer.from("0123456789abcdef");

test("a wallet opens with its password on any node that reads the store, and with no other", async () => {
  const store = createMemoryStore();
  assert.equal(await findWallet(store), "missing");
  const created = await createWallet(store, { password, entropy, birthday: 1_700_000_000 }, tools);
  assert.equal(await findWallet(store), "present");
  assert.deepEqual(await unlockWallet(store, password, tools), created);
  assert.equal(await unlockWallet(store, Buffer.from("a passwor"), tools), undefined);
  assert.equal(await unlockWallet(store, Buffer.alloc(0), tools), undefined);
});

test("neither the entropy nor the password is stored in plain text", async () => {
  const store = createMemoryStore();
  await createWallet(store, { password, entropy, birthday: 0 }, tools);
  const stored = Buffer.concat(
    [...store.entries].flatMap(([key, value]) => [Buffer.from(key, "latin1"), value]),
  );
  assert.equal(stored.includes(entropy), false);
  assert.equal(stored.includes(password), false);
});

test("after a password change the old one is wrong and the keys are the same", async () => {
  const store = createMemoryStore();
  const created = await createWallet(store, { password, entropy, birthday: 0 }, tools);
  await changeWalletPassword(store, created, Buffer.from("another one"), tools);
  assert.equal(await unlockWallet(store, password, tools), undefined);
  assert.deepEqual(await unlockWallet(store, Buffer.from("another one"), tools), created);
});

test("creating a wallet is one transaction of lnd's size: 519 keys read, 766 written", async () => {
  const store = createMemoryStore();
  const sizes: { reads: number; writes: number }[] = [];
  const counting = {
    ...store,
    update: <T>(work: Parameters<typeof store.update<T>>[0]) =>
      store.update(async (tx) => {
        const [reads, writes] = [new Set<string>(), new Set<string>()];
        const result = await work({
          get: (key) => {
            if (!writes.has(key.toString("latin1"))) reads.add(key.toString("latin1"));
            return tx.get(key);
          },
          put: (key, value) => {
            writes.add(key.toString("latin1"));
            tx.put(key, value);
          },
          delete: (key) => tx.delete(key),
        });
        sizes.push({ reads: reads.size, writes: writes.size });
        return result;
      }),
  };
  await createWallet(counting, { password, entropy, birthday: 0 }, tools);
  assert.deepEqual(sizes.at(-1), { reads: 519, writes: 766 });
});

test("encrypted data cannot be decrypted with another key, or after a bit has changed", () => {
  const key = Buffer.alloc(32, 1);
  const sealed = encrypt(key, Buffer.from("secret"), tools.random);
  assert.equal(String(decrypt(key, sealed)), "secret");
  assert.throws(() => decrypt(Buffer.alloc(32, 2), sealed));
  sealed.writeUInt8((sealed[15] ?? 0) ^ 1, 15);
  assert.throws(() => decrypt(key, sealed));
});

test("a stored wallet is a salt, a proof and a data key under scrypt and AES-256-GCM", async () => {
  const store = createMemoryStore();
  await createWallet(store, { password, entropy, birthday: 258 }, tools);
  const stored = async (name: string) =>
    (await viewBuckets(store, (view) => view.get(["walletdb", "waddrmgr", "main"], name))) ??
    assert.fail(`no ${name}`);
  const open = (key: Buffer, sealed: Buffer) => {
    const cipher = createDecipheriv("aes-256-gcm", key, sealed.subarray(0, 12));
    cipher.setAuthTag(sealed.subarray(-16));
    return Buffer.concat([cipher.update(sealed.subarray(12, -16)), cipher.final()]);
  };
  const lock = await stored("cpriv");
  const derived = scryptSync(password, lock.subarray(0, 32), 64, { N: 16_384, r: 8, p: 1 });
  assert.deepEqual(
    lock.subarray(32, 64),
    createHash("sha256").update(derived.subarray(0, 32)).digest(),
  );
  const dataKey = open(derived.subarray(32), lock.subarray(64));
  assert.deepEqual(open(dataKey, await stored("mhdpriv")), entropy);
  assert.equal((await stored("birthday")).readBigUInt64BE(), 258n);
  assert.equal((await stored("mgrver")).readUInt32LE(), 8);
});
