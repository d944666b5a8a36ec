import { newAddress } from "../regtest/lnd-steps.ts";
import type { Story } from "../story.ts";
import { at, carol, foreignAddress, list, reverseHex, text } from "../values.ts";

/** The order of GetTransactions within a block and in the mempool, in both directions of paging. */
export async function transactionOrder(s: Story): Promise<void> {
  // Each transaction spends the change of the one before it, which fixes their order in a block.
  const send = async (labels: string) => {
    for (const label of labels) {
      const body = { addr: foreignAddress, amount: 20_000, sat_per_vbyte: 2, label };
      await s.ask(carol, "POST", "/v1/transactions", { ...body, spend_unconfirmed: true });
      await s.pause(0.5);
    }
  };
  await s.network.fund(await newAddress(s, carol), 1_000_000);
  s.height += 1;
  for (const labels of ["", "abc", "de"]) {
    await send(labels);
    await s.mine(1);
  }
  await send("f");
  const [first, tip] = [s.height - 1, s.height];
  const view = (reply: unknown) => [
    list(reply, "transactions").map((tx) => at(tx, "label")),
    at(reply, "first_index"),
    at(reply, "last_index"),
  ];
  const ranges = [
    [first, 0],
    [first, first],
    [first, tip],
    [tip, first],
    [-1, first],
    [-1, -1],
  ];
  for (const [start_height, end_height] of ranges) {
    for (const [index_offset, max_transactions] of [
      [0, 0],
      [0, 1],
      [1, 3],
      [4, 2],
    ]) {
      const query = { start_height, end_height, index_offset, max_transactions };
      await s.get(Object.values(query).join(" "), carol, "/v1/transactions", { query, view });
    }
  }
  await send("ghijk");
  await s.get("the mempool is in the order of its hashes", carol, "/v1/transactions", {
    query: { start_height: -1, end_height: -1 },
    view(reply) {
      const hashes = list(reply, "transactions").map((tx) => reverseHex(text(tx, "tx_hash")));
      return [hashes.length, hashes.join() === hashes.toSorted().join()];
    },
  });
  await s.mine(1);
}
