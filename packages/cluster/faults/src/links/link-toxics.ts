import type { Random } from "@leaderlab/clock";
import type { Undo } from "../common/fault-kind.ts";
import {
  type ChunkContent,
  type Direction,
  type Judge,
  type LinkChunk,
  strictest,
  type Toxic,
  type Verdict,
} from "../common/toxic.ts";

/** A toxic on a link, and the affected direction. */
export interface DirectedToxic {
  readonly toxic: Toxic;
  readonly direction: Direction | "both";
}

/** The toxics of one link, which change while connections are open. */
export class LinkToxics {
  readonly #toxics = new Set<DirectedToxic>();
  readonly #listeners = new Set<() => void>();

  get isEmpty(): boolean {
    return this.#toxics.size === 0;
  }

  get applied(): Iterable<DirectedToxic> {
    return this.#toxics;
  }

  add(applied: DirectedToxic): Undo {
    const entry = { ...applied };
    this.#toxics.add(entry);
    this.#notifyListeners();
    return () => {
      if (this.#toxics.delete(entry)) this.#notifyListeners();
    };
  }

  get resetsConnections(): boolean {
    return this.#some(({ toxic }) => toxic.resetsConnections === true);
  }

  get closesServerSide(): boolean {
    return this.#some(({ toxic }) => toxic.closesServerSide === true);
  }

  get holdsNewConnections(): boolean {
    return this.#some(({ toxic }) => toxic.holdsNewConnections === true);
  }

  /** Returns the total FIN delay in the given direction. */
  closeDelayMs(direction: Direction): number {
    let sumMs = 0;
    for (const applied of this.#toxics) {
      const { closeDelayMs = 0, onHit } = applied.toxic;
      if (closeDelayMs === 0 || !appliesTo(applied, direction)) continue;
      sumMs += closeDelayMs;
      onHit?.();
    }
    return sumMs;
  }

  /** Calls `onHit` on every toxic that has the given property. */
  reportHit(property: "resetsConnections" | "closesServerSide" | "holdsNewConnections"): void {
    for (const { toxic } of this.#toxics) if (toxic[property] === true) toxic.onHit?.();
  }

  /** Calls `listener` after each change. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #some(predicate: (applied: DirectedToxic) => boolean): boolean {
    return [...this.#toxics].some(predicate);
  }

  #notifyListeners(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

/** Applies a link's toxics to one connection, keeping a separate judge per toxic. */
export class ConnectionToxics {
  readonly #toxics: LinkToxics;
  readonly #random: Random;
  readonly #judges = new WeakMap<DirectedToxic, Judge>();

  constructor(toxics: LinkToxics, random: Random) {
    this.#toxics = toxics;
    this.#random = random;
  }

  judge(chunk: LinkChunk): Verdict {
    if (this.#toxics.isEmpty) return "pass";
    const verdicts: Verdict[] = [];
    for (const applied of this.#toxics.applied) {
      if (appliesTo(applied, chunk.direction))
        verdicts.push(this.#getJudge(applied)?.(chunk) ?? "pass");
    }
    return strictest(verdicts);
  }

  /** Applies the toxics that modify bytes. */
  change(direction: Direction, bytes: Buffer): Buffer {
    let changed = bytes;
    for (const applied of this.#toxics.applied) {
      const { changeBytes } = applied.toxic;
      if (changeBytes !== undefined && appliesTo(applied, direction)) {
        changed = changeBytes(changed, this.#random);
      }
    }
    return changed;
  }

  /** Returns true if a toxic drops this message. */
  shouldDrop(direction: Direction, content: ChunkContent, nowMs: number): boolean {
    for (const applied of this.#toxics.applied) {
      if (!applied.toxic.readsContent || !appliesTo(applied, direction)) continue;
      const verdict = this.#getJudge(applied)?.({ direction, byteLength: 0, nowMs, content });
      if (verdict === "lose") return true;
    }
    return false;
  }

  #getJudge(applied: DirectedToxic): Judge | undefined {
    const chunkJudge = this.#judges.get(applied) ?? applied.toxic.openJudge?.(this.#random);
    if (chunkJudge !== undefined) this.#judges.set(applied, chunkJudge);
    return chunkJudge;
  }
}

function appliesTo({ direction }: DirectedToxic, chunkDirection: Direction): boolean {
  return direction === "both" || direction === chunkDirection;
}
