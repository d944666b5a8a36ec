import { type Point, parsePoint, spends } from "../points/point-names.ts";
import { isAboutFunds, reportsOutcome } from "../points/traced-call.ts";

/**
 * Sorts points by how much a fault at them matters, so that a long sweep finds a loss of funds early.
 * Points that matter equally keep their order.
 */
export function orderPoints(names: readonly string[]): string[] {
  // Only a call that changes something has a point before it.
  const writes = new Set(
    names.map(parsePoint).flatMap(({ kind, method }) => (kind === "before" ? [method] : [])),
  );
  const tiers: readonly ((point: Point) => boolean)[] = [
    // A bug often shows at several points, and `unpaid` and `in-flight` are the easiest to understand.
    ({ method }) => method === undefined,
    ({ method }) => spends(method),
    ({ method = "", state }) => writes.has(method) || reportsOutcome({ method, lastState: state }),
    ({ method = "" }) => isAboutFunds({ method }),
    () => true,
  ];
  const rank = (name: string) => tiers.findIndex((matches) => matches(parsePoint(name)));
  return names.toSorted((a, b) => rank(a) - rank(b));
}
