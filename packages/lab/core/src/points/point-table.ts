import { hasChange, type LndRelease } from "@leaderlab/lnd-node";

/** What decides which points a lab has. */
export interface LabTraits {
  /** The lnd releases of its nodes. */
  readonly releases: readonly LndRelease[];
  readonly hasChannels: boolean;
  /** Whether they are real programs. Default: false. */
  readonly isReal?: boolean;
}

/** The parts of a point's name that follow its kind. */
interface CallParts {
  readonly method: string | undefined;
  readonly state: string | undefined;
}

/** Everything that the lab knows about one kind of point. */
export interface PointKind {
  /** What may follow the kind in a name. Without it, the point is an event, and not part of a call. */
  readonly parts?: readonly ["METHOD"] | readonly ["METHOD", "STATE"];
  /** When it is passed, for the HTTP API's schema. */
  readonly when: string;
  /** Completes "lnd-1 was killed". `node` is how the sentence refers to lnd. */
  describe(point: CallParts, node: string): string;
  /** Says what a `stall` of this length has delayed. Without it, the point has nothing to delay. */
  describeStall?(duration: string): string;
  /** Returns why no app can reach the point in this lab. */
  findProblem?(lab: LabTraits): string | undefined;
}

const table = {
  unpaid: {
    when: "the counterparty is about to pay your invoice",
    describe: () => "just before the customer went to pay",
    describeStall: (duration) => `The customer waited ${duration} before paying.`,
  },
  held: {
    when: "your hold invoice has accepted a payment",
    describe: () => "while an invoice held a payment",
  },
  released: {
    when: "your node has released an invoice's preimage",
    describe: () =>
      "after an invoice's preimage was released, and before its payment was collected",
    describeStall: (duration) =>
      `The invoice's preimage was released, and its payment was collected ${duration} later.`,
    findProblem: ({ releases }) =>
      releases.some((release) => hasChange(release, "releasedStage"))
        ? undefined
        : "Before 0.22, lnd settles an invoice as it releases the preimage. Choose a newer version.",
  },
  "in-flight": {
    when: "your app's payment is on its way",
    describe: () => "with a payment in flight",
    describeStall: (duration) => `The payment stayed in flight for ${duration}.`,
    findProblem: ({ hasChannels }) =>
      hasChannels
        ? undefined
        : "Payments arrive at once in a lab without channels. Open one first.",
  },
  unconfirmed: {
    when: "the counterparty has broadcast a deposit to your node",
    describe: () => "while a deposit was unconfirmed",
    describeStall: (duration) => `The deposit stayed unconfirmed for ${duration}.`,
  },
  before: {
    parts: ["METHOD"],
    when: "a call that changes something is about to take effect",
    describe: ({ method }) => `before ${method} took effect`,
  },
  lost: {
    parts: ["METHOD", "STATE"],
    when: "lnd is about to send a reply",
    describe: ({ method, state }, node) =>
      `after ${node} had handled ${method}, and ${state === undefined ? "its reply" : `its report of ${state}`} was lost`,
  },
} satisfies Record<string, PointKind>;

export type PointKindName = keyof typeof table;

/** Every kind of point, by the first part of its name. */
export const pointKinds: Readonly<Record<PointKindName, PointKind>> = table;

/** Returns the kinds of point that match, in the order of the table. */
export const listPointKinds = (predicate: (kind: PointKind) => unknown = () => true) =>
  (Object.keys(pointKinds) as PointKindName[]).filter((name) => predicate(pointKinds[name]));

/** Returns the ways to write a kind of point, such as `lost:METHOD` and `lost:METHOD:STATE`. */
export function listForms(name: PointKindName): readonly string[] {
  const { parts } = pointKinds[name];
  return parts?.map((_, index) => [name, ...parts.slice(0, index + 1)].join(":")) ?? [name];
}

/** Says how each kind of point is written, and when it is passed. */
export const describePointKinds = () =>
  listPointKinds()
    .map((name) => `${listForms(name).join(" or ")}, when ${pointKinds[name].when}`)
    .join("; ");
