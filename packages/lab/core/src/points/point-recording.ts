import type { NodeActivity, StateUpdate } from "@leaderlab/lnd-lightning";

/** The most points that one recording holds. */
export const maxPoints = 1000;

/** Names and numbers the points that an app passes from now on. */
export class PointRecording {
  /** Oldest first. */
  readonly points: string[] = [];
  readonly #subjects = new Map<string, Set<unknown>>();
  /** The state of each recent invoice and payment when the recording began, by its index. */
  readonly #known: Record<"invoice" | "payment", ReadonlyMap<number, string>>;

  constructor(activity?: Pick<NodeActivity, "invoices" | "payments">) {
    this.#known = {
      invoice: new Map(activity?.invoices.list().map(({ index, state }) => [index, state])),
      payment: new Map(activity?.payments.list().map(({ index, status }) => [index, status])),
    };
  }

  get isFull(): boolean {
    return this.points.length >= maxPoints;
  }

  /**
   * Records a point, and returns its name with its number. Returns undefined if it has been passed
   * for this subject before, as in a poll. Without a subject, it is always new.
   */
  add(name: string, subject: unknown = Symbol()): string | undefined {
    const subjects = this.#subjects.get(name) ?? new Set();
    if (this.isFull || subjects.has(subject)) return undefined;
    this.#subjects.set(name, subjects.add(subject));
    this.points.push(subjects.size === 1 ? name : `${name}#${subjects.size}`);
    return this.points.at(-1);
  }

  /** Whether a state is older than the recording, and so must not shift the numbers. */
  isStale({ item, state }: StateUpdate): boolean {
    if (item === undefined) return false;
    const known = this.#known[item.kind];
    const [newestIndex = 0] = known.keys();
    return item.index <= newestIndex && (known.get(item.index) ?? state) === state;
  }
}
