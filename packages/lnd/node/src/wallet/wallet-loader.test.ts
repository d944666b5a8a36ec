import assert from "node:assert/strict";
import { test } from "node:test";
import { createSystemRandom, createVirtualClock, type VirtualClock } from "@leaderlab/clock";
import { scryptKey } from "#crypto";
import { createMemoryStore } from "../db/memory-store.ts";
import { WalletLoader } from "./wallet-loader.ts";

const password = Buffer.from("a password");
const entropy = Buffer.alloc(16, 7);
const options = { statelessInit: false };
const macaroon = Buffer.from("macaroon");

const parts = (clock: VirtualClock) => ({
  clock,
  random: createSystemRandom(),
  deriveKey: scryptKey,
});

/** A loader for a store that contains a wallet. */
async function doorToWallet() {
  const store = createMemoryStore();
  const first = new WalletLoader(parts(createVirtualClock()), Promise.resolve(store));
  const creating = first.create({ password, entropy, birthday: 0 }, options);
  (await first.unlocked).reply(macaroon);
  await creating;
  const clock = createVirtualClock();
  return { clock, loader: new WalletLoader(parts(clock), Promise.resolve(store)) };
}

test("the caller that opens the wallet gets an answer when the node continues with it", async () => {
  const { loader } = await doorToWallet();
  const unlocking = loader.unlock(password, options);
  const opened = await loader.unlocked;
  assert.deepEqual([opened.isNew, opened.wallet.entropy], [false, entropy]);
  opened.reply(macaroon);
  assert.deepEqual(await unlocking, macaroon);
});

test("of two concurrent calls one opens the wallet, the other learns that it is already open", async () => {
  const { loader } = await doorToWallet();
  const both = [loader.unlock(password, options), loader.unlock(password, options)];
  (await loader.unlocked).reply(macaroon);
  const [first, second] = await Promise.allSettled(both);
  assert.equal(first?.status, "fulfilled");
  assert.match(String(second?.status === "rejected" && second.reason), /wallet already unlocked/);
});

test("a wrong password does not open it, and the right one still does", async () => {
  const { loader } = await doorToWallet();
  await assert.rejects(loader.unlock(Buffer.from("wrong"), options), {
    message: "invalid passphrase for master public key",
  });
  const unlocking = loader.unlock(password, options);
  (await loader.unlocked).reply(macaroon);
  await unlocking;
});

test("a node that never continues leaves the caller with lnd's timeout", async () => {
  const { clock, loader } = await doorToWallet();
  const unlocking = assert.rejects(loader.unlock(password, options), {
    message: "got no unlock message before timeout",
  });
  await loader.unlocked;
  await clock.advance(5 * 60_000);
  await unlocking;
});

test("a password change that is refused half-way changes nothing", async () => {
  const { loader } = await doorToWallet();
  const refused = loader.changePassword(password, Buffer.from("another one"), {
    ...options,
    beforeChange: () => {
      throw new Error("no file to remove");
    },
  });
  await assert.rejects(refused, /no file to remove/);
  const unlocking = loader.unlock(password, options);
  (await loader.unlocked).reply(macaroon);
  await unlocking;
});
