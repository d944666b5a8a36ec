/** The variables with which the snippets in the docs' tables run. */

import { startEtcd } from "@leaderlab/etcd-server";
import { startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { startLnurlApp } from "../harness/lnurl-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** What the snippets of one row can use. */
export interface Scope {
  readonly variables?: object;
  /** The object that bare members such as `mine(6)` belong to. */
  readonly subject?: object;
  /** Puts a snippet's value to use, if the snippet is an argument rather than a call. */
  use?(value: unknown): unknown;
}

/** Starts what a table needs, and returns a function that prepares the scope of each row. */
type CreateScope = (
  defer: (cleanup: () => unknown) => void,
) => Promise<() => Scope | Promise<Scope>>;

/** The scopes, by page and heading. */
export const createScopes: Readonly<Record<string, CreateScope>> = {
  async "docs/reference/test-library.md#Cluster failures"(defer) {
    return async () => {
      const folder = temporaryFolder();
      defer(() => folder[Symbol.dispose]());
      const lab = await startLab({ nodes: 2, clock: "virtual", db: "postgres", dir: folder.path });
      defer(() => lab.stop());
      return { variables: { lab } };
    };
  },
  async "docs/guides/etcd.md#Make requests fail"(defer) {
    const etcd = await startEtcd();
    defer(() => etcd.stop());
    return () => ({ use: (fault) => etcd.injectFault(fault as object).undo() });
  },
  async "docs/reference/counterparty.md#Operations"(defer) {
    const lndFlags = ["--db.use-native-sql", "--protocol.bolt12-offers"];
    const node = await startLab({ acceptKeysend: true, lndFlags });
    const { counterparty } = node;
    const tea = { description: "tea", amount_msat: 2000, quantity_max: 5, public_node_id: true };
    const { offer } = await callRest(node, "/v2/invoices/createoffer", tea);
    defer(() => node.stop());
    const app = await startLnurlApp(node);
    defer(app[Symbol.dispose]);
    // `assertNoMissedEvents` needs a payment that the app has seen.
    await counterparty.pay(await addInvoice(node, 1000));
    return async () => {
      await callRest(node, "/v1/invoices");
      await callRest(node, "/v1/payments");
      const create = async (options: object) =>
        (await counterparty.createInvoice({ satoshis: 1000, ...options })).invoice;
      // Each snippet gets a new invoice of the app, and each row one that holds a payment.
      const invoices = [await create({ payee: "lnd" }), await create({ payee: "lnd" })];
      const held = await create({ outcome: "hold" });
      // The previous row may have made the next payment fail.
      await counterparty.pay(held).catch(() => counterparty.pay(held));
      const variables = {
        held,
        offer,
        outputs: [{ to: "lnd", satoshis: 2000 }],
        txid: (await counterparty.fund("lnd", 1000, { confirmed: false })).txid,
        deposit: await create({ payee: "lnd" }),
        address: app.address,
        lnurl: app.withdraw,
        get invoice() {
          return invoices.pop();
        },
      };
      return { variables, subject: counterparty };
    };
  },
};
