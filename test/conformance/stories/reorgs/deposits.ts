import type { Story } from "../story.ts";
import { alice } from "../values.ts";
import type { Shared } from "./scene.ts";

export async function severalOutputs(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const [first, second] = [await scene.newAddress(), await scene.newAddress("TAPROOT_PUBKEY")];
  const tx = scene.spend("batch", scene.takeCoin(), [
    [first, 10_000],
    [second, 20_000],
    [first, 30_000],
  ]);
  await scene.watchPayment("first address", first);
  await scene.watchPayment("two confirmations", second, { tx, num_confs: 2 });
  await scene.broadcast(tx);
  await scene.look("broadcast");
  await scene.reorg(0, [], []);
  await scene.look("left out of two blocks");
  await scene.mine(tx);
  await scene.look("confirmed");
  await s.get("every field", alice, `/v2/wallet/tx?txid=${tx.txid}`, { ignore: ["outpoint"] });
  await scene.mine();
  await scene.look("second confirmation");
}

export async function feeBump(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const { address, original, bumped } = await scene.prepareDeposit("slow", 41_000);
  const lookUp = (title: string) =>
    s.get(title, alice, `/v2/wallet/tx?txid=${original.txid}`, {
      only: ["amount", "block_height"],
    });
  await scene.watchPayment("by address", address);
  await scene.watchPayment("by txid", address, { tx: original });
  await scene.broadcast(original, bumped);
  await scene.look("bumped");
  await lookUp("the original while replaced");
  await scene.mine();
  await scene.look("left out of a block");
  await scene.mine(bumped);
  await scene.look("confirmed");
  await lookUp("the original afterwards");

  const race = await scene.prepareDeposit("race", 42_000);
  await scene.broadcast(race.original, race.bumped);
  await scene.mine(race.original);
  await scene.look("the original confirms after all");
}

export async function redirect(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const { address, original, redirected } = await scene.prepareDeposit("taken back", 43_000);
  await scene.watchPayment("by address", address);
  await scene.broadcast(original, redirected);
  await scene.look("redirected");
  await s.get("the replacement", alice, `/v2/wallet/tx?txid=${redirected.txid}`, {
    only: ["amount"],
  });
  await scene.mine();
  await scene.look("left out of a block");
  await scene.mine(redirected);
  await scene.look("the replacement confirms");
  await scene.mine();
  await scene.look("a block later");

  const unseen = await scene.prepareDeposit("unseen", 44_000);
  await scene.broadcast(unseen.original);
  await scene.mine(unseen.redirected);
  await scene.look("a replacement that was never in the mempool");

  const twice = await scene.prepareDeposit("twice", 45_000);
  await scene.broadcast(twice.original, twice.bumped, twice.redirected);
  await scene.look("bumped, then redirected");
  await scene.mine(twice.redirected);
  await scene.look("the last one confirms");
}

export async function reorgs(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const { address, original, redirected } = await scene.prepareDeposit("deposit", 46_000);
  await scene.watchPayment("one confirmation", address);
  await scene.watchPayment("three confirmations", address, { tx: original, num_confs: 3 });
  await scene.broadcast(original);
  await scene.mine(original);
  await scene.look("confirmed");
  await scene.reorg(1, [original], []);
  await scene.look("confirms again");
  await scene.mine();
  await scene.noteStreams("third confirmation");
  await scene.reorg(1, [], []);
  await scene.look("a later block is replaced");
  const height = s.height - 3;
  await scene.reorg(4, [], [], [], [], []);
  await scene.look("back in the mempool");
  await scene.list("listed in its old block", { start_height: height, end_height: height });
  await scene.list("listed from the tip", { start_height: s.height });
  await scene.mine(original);
  await scene.look("confirms later");
  await scene.reorg(1, [redirected], []);
  await scene.look("never confirms");
  await s.get("lookup", alice, `/v2/wallet/tx?txid=${original.txid}`, { only: ["amount"] });
  await scene.reorg(2, [], [original], []);
  await scene.look("comes back");

  const other = await scene.prepareDeposit("other", 47_000);
  await scene.mine(other.original);
  await scene.look("confirmed without a broadcast");
  await scene.reorg(1, [], [other.bumped]);
  await scene.look("confirms under another txid");
}

export async function whileStopped(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const prepare = (name: string, satoshis: number) =>
    scene.prepareDeposit(`stopped/${name}`, satoshis);
  const again = await prepare("again", 51_000);
  const later = await prepare("later", 52_000);
  const never = await prepare("never", 53_000);
  const bumped = await prepare("bumped", 54_000);
  const redirected = await prepare("redirected", 55_000);
  const gone = await prepare("gone", 56_000);
  const waiting = await prepare("waiting", 57_000);
  const fresh = await prepare("new", 58_000);
  await scene.mine(again.original, later.original, never.original);
  const stale = await s.ask(alice, "GET", "/v2/chainkit/bestblock");
  await scene.broadcast(bumped.original, redirected.original, gone.original);
  await scene.look("before");
  await s.stop(alice);
  await scene.reorg(1, [never.redirected, gone.redirected], [again.original, fresh.original]);
  await scene.broadcast(bumped.bumped, redirected.redirected, waiting.original);
  await s.start(alice);
  await scene.subscribe();
  const { block_hash: hash, block_height: height } = Object(stale);
  await scene.watch("blocks after a stale one", "blocks", { hash, height });
  await scene.look("restarted");
  await scene.mine();
  await scene.look("an empty block");
  await scene.mine(later.original, bumped.bumped, redirected.redirected, waiting.original);
  await scene.look("the mempool confirms");
}
