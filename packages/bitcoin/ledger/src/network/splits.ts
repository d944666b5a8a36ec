import type { HeldForward, HtlcKey, HtlcProgress, SentPayment } from "../htlcs/htlc-progress.ts";
import type { Attempt } from "./attempt-table.ts";
import { describeForward, formatHtlcKey, getFirstPosition } from "./circuit.ts";

const toRemainderId = (id: string, position: number) => `${id} from ${position}`;

/** The tables of `Payments` that `Splits` changes. */
interface SplitsDeps {
  readonly waiting: Map<string, Attempt>;
  readonly progress: Map<string, HtlcProgress>;
}

/** Lets a forwarder resolve an incoming HTLC while its outgoing one is still pending. */
export class Splits {
  readonly #deps: SplitsDeps;
  /** Callbacks registered with `watch`, keyed by the ID of the payer's attempt. */
  readonly #watchers = new Map<string, Set<() => void>>();

  constructor(deps: SplitsDeps) {
    this.#deps = deps;
  }

  /** Returns the incoming HTLCs that a node has forwarded, and that are still pending. */
  listForwarded(node: string): readonly HeldForward[] {
    return [...this.#deps.waiting.values()].flatMap((attempt) =>
      listForwardedLegs(attempt).flatMap(({ forward }) => (forward.node === node ? [forward] : [])),
    );
  }

  /**
   * Splits an attempt at an incoming HTLC that its node has already forwarded. That HTLC is held
   * again, so that `settle` and `fail` apply to it. The later HTLCs stay pending as a remainder, whose
   * result ends at that node. For any other HTLC, it does nothing.
   */
  split(incoming: Required<HtlcKey>): void {
    for (const [key, attempt] of this.#deps.waiting) {
      const found = listForwardedLegs(attempt).find(
        ({ forward }) => formatHtlcKey(forward) === formatHtlcKey(incoming),
      );
      if (found === undefined) continue;
      const split = { id: attempt.split?.id ?? attempt.id, position: found.index + 1 };
      const remainder = { ...attempt, id: toRemainderId(split.id, split.position), split };
      this.#deps.waiting.set(key, remainder);
      this.#deps.progress.set(remainder.id, this.#deps.progress.get(attempt.id) as HtlcProgress);
      const legs = attempt.legs.slice(0, split.position);
      this.#deps.waiting.set(formatHtlcKey(incoming), { ...attempt, legs, watchers: new Set() });
      this.#deps.progress.set(attempt.id, found.forward);
      for (const onSplit of this.#watchers.get(split.id) ?? []) onSplit();
      return;
    }
  }

  /** Returns the state of the remainder nearest the payee, if an attempt has been split. */
  getRemainder({ id, route }: SentPayment): HtlcProgress | undefined {
    return route.hops
      .map((_, index) => this.#deps.progress.get(toRemainderId(id, index)))
      .findLast(Boolean);
  }

  /** Calls `onSplit` when an attempt is split. Returns a function that unsubscribes. */
  watch(id: string, onSplit: () => void): () => void {
    const watchers = this.#watchers.get(id) ?? new Set();
    this.#watchers.set(id, watchers.add(onSplit));
    return () => {
      if (watchers.delete(onSplit) && watchers.size === 0) this.#watchers.delete(id);
    };
  }
}

/** Returns the legs of an attempt whose receivers have offered the next one. */
function listForwardedLegs(attempt: Attempt) {
  return attempt.legs.slice(0, -1).flatMap((_, index) => {
    const forward = index < getFirstPosition(attempt) ? undefined : describeForward(attempt, index);
    return forward === undefined ? [] : [{ index, forward }];
  });
}
