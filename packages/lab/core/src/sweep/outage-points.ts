import {
  type Point,
  parsePoint,
  resolvesHold,
  sendsPayment,
  spends,
} from "../points/point-names.ts";
import { isAboutFunds, isSubscription, reportsOutcome } from "../points/traced-call.ts";

/**
 * Chooses the points for the fault `outage`, which is too slow to play at all of them. Each method
 * may have a retry loop of its own, so an outage has to meet every loop whose end can cost money.
 * Subscriptions need no point, because every outage breaks them.
 */
export function chooseOutagePoints(names: readonly string[]): readonly string[] {
  const loops = new Map<string, string>();
  for (const name of names) {
    const point = parsePoint(name);
    if (point.number > 1 || !isCostly(point, names)) continue;
    const key = `${point.kind} ${point.method}`;
    // Of a method's replies, the outcome matters most, and otherwise the last.
    const chosen = loops.get(key);
    if (chosen === undefined || !isOutcome(parsePoint(chosen))) loops.set(key, name);
  }
  return loops.size > 0 ? [...loops.values()] : names.slice(0, 1);
}

const isOutcome = ({ method = "", state }: Point) => reportsOutcome({ method, lastState: state });

/** Whether an app that gives up at this point can lose track of funds. */
function isCostly({ kind, method }: Point, names: readonly string[]): boolean {
  if (method === undefined) return true;
  if (isSubscription({ method })) return false;
  // `in-flight` interrupts the same call after it has taken effect.
  if (kind === "lost" && sendsPayment(method)) return !names.includes("in-flight");
  return spends(method) || isAboutFunds({ method }) || resolvesHold(method);
}
