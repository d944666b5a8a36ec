import { interceptCalls, type Lab } from "@leaderlab/lab-core";
import type { Observations } from "./context.ts";
import { pageSize } from "./flow-lab.ts";

/** The field that limits each list, and the limit without it. */
const lists: Readonly<Record<string, readonly [field: string, defaultSize: number]>> = {
  ListInvoices: ["num_max_invoices", pageSize],
  ListPayments: ["max_payments", pageSize],
  GetTransactions: ["max_transactions", 0],
};

/** Notes the size of the pages that the app asks for, for as long as the lab runs. */
export function watchPages(lab: Lab, { pageSizes }: Observations): void {
  interceptCalls(lab, ({ method, request }) => {
    const [field = "", defaultSize = 0] = lists[method] ?? [];
    const size = Number(Object(request)[field] ?? 0) || defaultSize;
    if (size > (pageSizes.get(method) ?? 0)) pageSizes.set(method, size);
    return undefined;
  });
}

/** Says which lists the app may read only one page of. */
export function describeUntestedLists({ pageSizes, testedLists }: Observations) {
  const methods = [...pageSizes.keys()].filter((method) => !testedLists.has(method));
  if (methods.length === 0) return undefined;
  return `Not tested: whether your app reads every page of ${methods.join(" and ")}.`;
}
