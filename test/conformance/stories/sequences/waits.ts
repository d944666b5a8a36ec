/** Waits for a condition instead of a duration, so that a busy machine causes no differences. */
import { isDeepStrictEqual } from "node:util";
import { at, list, nodeNames, text, unb64 } from "../values.ts";
import type { Sequence, SequenceInvoice } from "./sequence.ts";

const askAll = ({ story }: Sequence, path: string) =>
  Promise.all(nodeNames.map((node) => story.ask(node, "GET", path)));

/** Returns the HTLCs that an invoice's payee has accepted, and not yet resolved. */
export async function listHeld({ story }: Sequence, { payee, hash }: SequenceInvoice) {
  const htlcs = list(await story.ask(payee, "GET", `/v1/invoice/${hash}`), "htlcs");
  return htlcs.filter((htlc) => at(htlc, "state") === "ACCEPTED");
}

/** Waits until every payment has either ended or is held, and the channels no longer change. */
export async function untilQuiet(q: Sequence): Promise<void> {
  let previous: unknown;
  const isQuiet = async () => {
    const heldHashes = new Set<string>();
    let hasAmpParts = false;
    for (const { stream, invoice } of q.payments) {
      if (stream.ended) continue;
      if (invoice === undefined || (await listHeld(q, invoice)).length === 0) return false;
      heldHashes.add(invoice.hash);
      hasAmpParts ||= invoice.kind === "amp";
    }
    for (const invoice of q.invoices) if (invoice.kind === "hold") heldHashes.add(invoice.hash);
    const channels = (await askAll(q, "/v1/channels")).flatMap((reply) => list(reply, "channels"));
    const htlcs = channels.flatMap((channel) => list(channel, "pending_htlcs"));
    const pendingHashes = new Set(htlcs.map((htlc) => unb64(text(htlc, "hash_lock"))));
    for (const hash of hasAmpParts ? [] : pendingHashes) {
      const invoice = q.invoices.findLast((item) => item.hash === hash && heldHashes.has(hash));
      if (invoice === undefined || (await listHeld(q, invoice)).length === 0) return false;
    }
    const current = channels.map((channel) => at(channel, "num_updates"));
    const isUnchanged = isDeepStrictEqual(current, previous);
    previous = current;
    return isUnchanged;
  };
  q.hasMovedFunds = true;
  await q.story.poll(isQuiet, 6);
  await q.story.untilCollected();
}

/** Waits until the nodes agree on both policies of each channel that they know. */
export async function untilGossiped(q: Sequence): Promise<void> {
  const agree = async () => {
    const graphs = await askAll(q, "/v1/graph?include_unannounced=true");
    const edges = graphs.flatMap((graph) => list(graph, "edges"));
    return q.channels.every(({ id }) => {
      const copies = edges.filter((edge) => at(edge, "channel_id") === id);
      return ["node1_policy", "node2_policy"].every((key) =>
        copies.every(
          (copy) => at(copy, key) && isDeepStrictEqual(at(copy, key), at(copies[0], key)),
        ),
      );
    });
  };
  await q.story.pause(0.3);
  await q.story.poll(agree, 10);
  await q.story.pause(0.2);
}

/** Mines blocks, and waits for the HTLCs that expire with them. */
export async function mine(q: Sequence, blocks: number): Promise<void> {
  await q.story.mine(blocks);
  await untilQuiet(q);
}
