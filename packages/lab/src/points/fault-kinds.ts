import { type Point, spends } from "./point-names.ts";

/** The faults that the lab can inject at a point by itself. */
export const labFaultKinds = ["kill", "stop", "disconnect", "reboot", "stall"] as const;
/** The faults in the order in which a sweep plays them. Only a sweep can crash the app. */
export const faultKinds = [...labFaultKinds, "crash"] as const;
export type FaultKind = (typeof faultKinds)[number];

/** A fault, and the point at which it is injected. */
export interface Fault {
  readonly kind: FaultKind;
  readonly point: string;
}

/** A fault that waits for its point. */
export interface ArmedFault extends Fault {
  /** The least real time for which it lasts. */
  readonly durationMs: number;
  /** Controls the app's process. A crash needs it. */
  readonly app?: { kill(): Promise<void>; start(): Promise<void> };
}

/** The faults that exist only at some points. */
const restrictions: Partial<Record<FaultKind, { test(point: Point): boolean; text: string }>> = {
  disconnect: {
    test: ({ kind, method }) => kind === "before" && spends(method),
    text: "before a call that spends, such as before:SendPaymentV2 or before:SendCoins",
  },
  stall: { test: ({ method }) => method === undefined, text: "at in-flight and unpaid" },
};

/** Returns where a fault exists, if it does not at this point. */
export function findRestriction(kind: FaultKind, point: Point): string | undefined {
  const restriction = restrictions[kind];
  return restriction?.test(point) === false ? restriction.text : undefined;
}

/** Whether the leader is replaced. */
export const isFailover = ({ kind }: Fault) => kind === "kill" || kind === "stop";

/** Names a fault as the option `only` takes it. */
export const nameFault = ({ kind, point }: Fault) => `${kind} ${point}`;
