import { toScript } from "../../../../packages/lnd/lightning/src/testing/memory-lab.ts";
import type { Story } from "../story.ts";
import { alice, b64, foreignAddress, unknownHash } from "../values.ts";
import type { Shared } from "./scene.ts";

export async function notifier(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const pay = async (name: string, address: string) => {
    const tx = scene.spend(name, scene.takeCoin(), [[address, 10_000]]);
    await scene.mine(tx);
    return { tx, height: s.height };
  };
  const reused = await scene.newAddress();
  await scene.watchPayment("before", reused);
  await pay("reused/first", reused);
  await scene.mine();
  await scene.watchPayment("between", reused);
  const second = await pay("reused/second", reused);
  await scene.watchPayment("after", reused);
  await scene.watchPayment("by txid", reused, { tx: second.tx });
  await scene.watchPayment("wrong script", foreignAddress, { tx: second.tx });
  await scene.noteStreams("a reused address");

  const [scanned, missed, missedTwice] = [
    await scene.newAddress(),
    await scene.newAddress(),
    await scene.newAddress(),
  ];
  const oldest = await pay("scanned/first", scanned);
  await pay("scanned/second", scanned);
  const old = await pay("missed", missed);
  await pay("missed twice", missedTwice);
  await scene.mine();
  await scene.watchPayment("two past payments", scanned, { height_hint: oldest.height });
  await scene.watchPayment("hint too high", missed);
  await scene.watchPayment("hint too high, by txid", missed, { tx: old.tx });
  await scene.watchPayment("hint above the tip", scanned, { tx: oldest.tx, height_hint: 9000 });
  await scene.watchPayment("hint too high, until the restart", missedTwice);
  await scene.noteStreams("past payments");
  await scene.watchPayment("corrected hint", missed, { height_hint: old.height });
  await scene.noteStreams("a corrected hint");

  const taproot = b64(toScript(await scene.newAddress("TAPROOT_PUBKEY")));
  await scene.watchPayment("unsupported script", reused, { script: b64("51") });
  await scene.watch("taproot without an outpoint", "spends", { script: taproot, height_hint: 1 });
  await scene.watch("unknown block", "blocks", { hash: b64(unknownHash), height: s.height - 2 });
  await scene.watch("hash without a height", "blocks", { hash: b64(unknownHash) });
  const skipped = await scene.prepareDeposit("below the cached hint", 11_000);
  await scene.watchPayment("cached hint", skipped.address);
  const hint = s.height;
  await scene.reorg(0, [], []);
  await scene.noteStreams("bad requests");

  await s.stop(alice);
  await scene.reorg(2, [skipped.original], [], []);
  await s.start(alice);
  await scene.subscribe();
  await scene.watchPayment("reused", reused, { height_hint: second.height });
  await scene.watchPayment("corrected hint", missedTwice, { height_hint: old.height });
  await scene.watchPayment("cached hint", skipped.address, { height_hint: hint });
  await scene.noteStreams("after a restart");
}

export async function maturity(s: Story, { scene }: Shared): Promise<void> {
  const { address, original } = await scene.prepareDeposit("mature", 12_000);
  const body = { script: b64(toScript(address)), num_confs: 1, height_hint: s.height };
  const stream = s.open(alice, "POST", "/v2/chainnotifier/register/confirmations", body);
  await s.pause(0.3);
  await scene.mine(original);
  await s.mine(143);
  const view = (lines: readonly unknown[]) => lines.length;
  await s.take("144 confirmations", stream, { count: 1, view });
  await s.mine();
  await s.take("145 confirmations", stream, { seconds: 2, view });
}
