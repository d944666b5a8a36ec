/**
 * A point is a moment in an app's traffic at which a fault can be injected. Its name says what
 * happens there, so it does not depend on how often the app polls, or on the order of unrelated calls.
 */

import { statusCodes } from "@leaderlab/rpc";
import { quoteInput } from "@leaderlab/text";
import { invalid } from "../messages/refusals.ts";
import { listForms, listPointKinds, type PointKindName } from "./point-table.ts";

/** The parts of a point's name. */
export interface Point {
  readonly kind: PointKindName;
  readonly method: string | undefined;
  readonly state: string | undefined;
  /** 1 unless the name ends with a number such as `#2`. */
  readonly number: number;
}

const pattern = /^([a-z-]+)(?::(\w+)(?::([A-Z\d_]+))?)?(?:#([2-9]|[1-9]\d{1,3}))?$/;

/** Splits a name such as `lost:LookupInvoice:SETTLED#2`. Throws if it is malformed. */
export function parsePoint(name: string): Point {
  const [, first, method, state, number = 1] = pattern.exec(name) ?? [];
  const kind = listPointKinds().find((each) => each === first);
  const form = [kind, method && "METHOD", state && "STATE"].filter(Boolean).join(":");
  if (kind === undefined || !listForms(kind).includes(form)) {
    const list = new Intl.ListFormat("en-GB", { type: "disjunction" });
    const forms = list.format(listPointKinds().flatMap(listForms));
    throw invalid(
      `${quoteInput(name)} is not a point. Use ${forms}, and append #2 for the second one, up to #9999.`,
    );
  }
  return { kind, method, state, number: Number(number) };
}

/** Whether the state in a point's name is a gRPC error code. */
export const isErrorCode = (state: string | undefined) =>
  state !== undefined && state !== "OK" && Object.hasOwn(statusCodes, state);

/** Whether a method spends the node's coins on chain, and responds only once. */
export const sendsOnChain = (method: string) =>
  /^(SendCoins|SendMany|SendOutputs|OpenChannelSync|BatchOpenChannel)$/.test(method);

/** Whether a method ends the hold on a payment. */
export const resolvesHold = (method: string) => /^(Settle|Cancel)Invoice$/.test(method);

/** Whether a method sends a Lightning payment. */
export const sendsPayment = (method: string) => /^Send(Payment|ToRoute)/.test(method);

/** Whether a method spends the node's funds. */
export const spends = (method = "") =>
  sendsPayment(method) || sendsOnChain(method) || /^(OpenChannel|PublishTransaction)$/.test(method);
