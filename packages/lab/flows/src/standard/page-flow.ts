import type { StandardFlow } from "../harness/steps.ts";

/** The largest page that the flow fills, twice. */
const maxPageSize = 1000;

/** Puts a page of other invoices on each side of a deposit that is paid while the app is down. */
export const pageFlow: StandardFlow = {
  sweep: false,
  explain: async () => ({
    fix: "Read every page of ListInvoices, or look up each pending invoice by its hash.",
  }),
  async run({ context: { seen }, lab, user, send, restartApp, requireRightBooks, notes }) {
    // Many apps list their invoices only when they start.
    if (!seen.hasKilled) await restartApp().then(requireRightBooks);
    const size = seen.pageSizes.get("ListInvoices");
    if (size === undefined || size > maxPageSize) {
      notes.skipReason = size
        ? `the app asks for pages of ${size} invoices, and the flow fills at most ${maxPageSize}`
        : "the app does not call ListInvoices";
      return;
    }
    const fillPage = async () => {
      for (let count = 0; count < size; count++)
        await lab.counterparty.createInvoice({ satoshis: 1, payee: "lnd" });
    };
    await fillPage();
    const invoice = await user.deposit(3000);
    await restartApp(() => send(invoice).then(fillPage));
    seen.testedLists.add("ListInvoices");
  },
};
