import type { Story } from "../story.ts";
import { alice, b64, bob, type Fields, list } from "../values.ts";
import { keysend, restart, type Shared, send } from "./shared.ts";
import { type CatchUpRule, listPayments, Shop } from "./shop.ts";

/** The rule of docs/guides/safe-payments.md, and two controls. */
const rules: Readonly<Record<string, CatchUpRule>> = {
  guide: { asksForReplay: false, looksUp: true, keepsAmpOpen: true },
  replay: { asksForReplay: true, looksUp: false, keepsAmpOpen: false },
  "replay and lookups": { asksForReplay: true, looksUp: true, keepsAmpOpen: false },
};

/**
 * Lets one shop for each rule follow alice's invoices through outages. Each step records the amounts
 * that each shop has missed since the step before. With `migrates`, alice's restart is also her
 * migration to native SQL.
 */
export async function catchingUp(s: Story, v: Shared, migrates = false): Promise<void> {
  const shops = Object.entries(rules).map(([name, rule]) => ({ name, shop: new Shop(s, rule) }));
  const listAll = "/v1/invoices?num_max_invoices=1000";
  const listPaid = (page: unknown) => list(page, "invoices").flatMap(listPayments);
  const judged = new Set(listPaid(await s.ask(alice, "GET", listAll)).map(([id]) => id));
  const add = async (value: number, fields: Fields = {}) => {
    const { request, hash } = await s.invoice(`order ${value}`, alice, { value, ...fields });
    const invoice = await s.ask(alice, "GET", `/v1/invoice/${hash}`);
    for (const { shop } of shops) shop.store(invoice);
    return { payment_request: request, amp: fields["is_amp"] };
  };
  const connect = async (maxReplies?: number) => {
    for (const { shop } of shops) await shop.connect(maxReplies);
  };
  /** Reconnects the shops, pays them once more, and compares their books with lnd's. */
  const judge = async (title: string, lastAmount: number) => {
    await connect();
    await send(s, bob, await add(lastAmount));
    await s.pause(1);
    for (const { shop } of shops) shop.disconnect();
    const view = (page: unknown) => {
      const paid = listPaid(page).filter(([id]) => !judged.has(id));
      for (const [id] of paid) judged.add(id);
      const listMissed = ({ booked }: Shop) =>
        paid.flatMap(([id, satoshis]) => (booked.has(id) ? [] : satoshis)).sort();
      const missed = shops.map(({ name, shop }) => [name, listMissed(shop)]);
      return { payments: paid.length, missed: Object.fromEntries(missed) };
    };
    await s.get(title, alice, listAll, { view });
  };

  const amp = await add(20, { is_amp: true });
  await send(s, bob, amp);
  await send(s, bob, await add(21));
  await judge("the first payments", 22);

  const orders = [await add(30), await add(31), await add(32)];
  await send(s, bob, amp);
  await send(s, bob, keysend(s, "tip 33", alice, 33));
  await send(s, bob, { dest: b64(s.key[alice]), amt: 34, amp: true });
  for (const order of orders.toReversed()) await send(s, bob, order);
  await connect(1);
  await judge("a crash while catching up", 35);

  const before = await add(40);
  await restart(s, v);
  if (migrates) for (const { shop } of shops) shop.offset = "0";
  await send(s, bob, before);
  await send(s, bob, keysend(s, "tip 41", alice, 41));
  await judge(migrates ? "a migration" : "a restart", 42);
}
