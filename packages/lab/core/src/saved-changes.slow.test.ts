import assert from "node:assert/strict";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { LabStore } from "@leaderlab/lnd-sim";
import { startLab } from "./start-lab.ts";

test("a lab's method resolves only after its blocks are saved", async () => {
  await using lab = await startLab({ web: false });
  const clock = createVirtualClock();
  const unsaved: string[] = [];
  for (const [name, change] of Object.entries({
    mine: () => lab.counterparty.mine(3),
    fund: () => lab.counterparty.fund("bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080", 5000),
    addPeer: () => lab.addPeer("bob"),
    openChannel: () => lab.openChannel("lnd:bob=100000"),
    closeChannel: () => lab.closeChannel(lab.status().channels[0]?.channelPoint ?? ""),
    removePeer: () => lab.removePeer("bob"),
  })) {
    await change();
    const { dir, height } = lab.status();
    // The copy is what a crash at this moment would leave.
    const copy = join(dir ?? "", "..", `${name}.db`);
    copyFileSync(join(dir ?? "", "state", "lab.db"), copy);
    const store = await LabStore.open(copy, { clock, realClock: clock });
    if (store.lightning.ledger.chain.tip.height !== height) unsaved.push(name);
    await store.close();
  }
  assert.deepEqual(unsaved, []);
});
