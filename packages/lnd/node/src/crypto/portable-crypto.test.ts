import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import * as node from "./node-crypto.ts";
import * as portable from "./portable-crypto.ts";

test("a browser gets the same hashes, keys and ciphertexts as Node", async () => {
  assert.deepEqual(Object.keys(portable), Object.keys(node));
  const { nextBytes } = createSeededRandom(1);
  const results = async (crypto: typeof node, length: number) => {
    const data = Buffer.alloc(length, "lnd");
    const hash = crypto.createSha256();
    hash.update("ä");
    const begun = hash.digest();
    hash.update(data);
    const sealed = crypto.encryptAesGcm(key, nonce, data);
    return {
      pieces: [begun, hash.digest()],
      sha256: crypto.sha256("ä", data),
      hmacs: [crypto.hmacSha256("ä", data), crypto.hmacSha512(key, data)],
      publicKey: crypto.publicKeyOf(key),
      sealed,
      opened: crypto.decryptAesGcm(key, nonce, sealed),
      scrypt: await crypto.scryptKey(data, Buffer.from(nonce), { N: 16, r: 8, p: 1, bytes: 64 }),
    };
  };
  const [key, nonce] = [nextBytes(32), nextBytes(12)];
  for (const length of [0, 1, 64, 1000]) {
    assert.deepEqual(await results(portable, length), await results(node, length));
  }
});

test("a wrong key is refused, and secrets are compared as a whole", () => {
  for (const crypto of [node, portable]) {
    const [key, nonce] = [Buffer.alloc(32), Buffer.alloc(12)];
    const sealed = crypto.encryptAesGcm(key, nonce, Buffer.from("seed"));
    assert.throws(() => crypto.decryptAesGcm(Buffer.alloc(32, 1), nonce, sealed));
    assert.equal(crypto.isSameSecret(Buffer.from("same"), Buffer.from("same")), true);
    assert.equal(crypto.isSameSecret(Buffer.from("same"), Buffer.from("sane")), false);
  }
});
