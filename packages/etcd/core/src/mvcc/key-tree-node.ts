import type { ByteString } from "../common/requests.ts";

/**
 * The maximum number of entries per node. 64 keeps both the tree depth and the cost of array shifts
 * low.
 */
export const maxEntries = 64;

/**
 * A node with fewer entries is merged with its neighbor. The limit is a quarter of the maximum, so
 * that alternating inserts and deletes do not split and merge a node each time.
 */
export const minEntries = 16;

/** A node of a `KeyTree`: all leaves have the same depth. */
export type TreeNode<V> = Leaf<V> | Branch<V>;

/** The part that is split off a node that was too full: everything from `separator` on. */
export interface Split<V> {
  readonly separator: ByteString;
  readonly right: TreeNode<V>;
}

/** Returns false to end a visit early. */
export type Visitor<V> = (value: V) => boolean;

/** Keys in ascending order, with their values at the same positions. */
export class Leaf<V> {
  readonly keys: ByteString[];
  readonly values: V[];

  constructor(keys: ByteString[] = [], values: V[] = []) {
    this.keys = keys;
    this.values = values;
  }

  get size(): number {
    return this.keys.length;
  }

  get(key: ByteString): V | undefined {
    const index = lowerBound(this.keys, key);
    return this.keys[index] === key ? this.values[index] : undefined;
  }

  /**
   * Returns true if `key` lies between this leaf's first and last key, so that no other leaf can
   * hold it.
   */
  spans(key: ByteString): boolean {
    const { keys } = this;
    return keys.length > 0 && (keys[0] as ByteString) <= key && key <= (keys.at(-1) as ByteString);
  }

  replace(key: ByteString, value: V): void {
    const index = lowerBound(this.keys, key);
    if (this.keys[index] !== key) throw new Error("the key is not in the tree");
    this.values[index] = value;
  }

  insert(key: ByteString, value: V): Split<V> | undefined {
    const index = lowerBound(this.keys, key);
    if (this.keys[index] === key) throw new Error("the key is in the tree already");
    this.keys.splice(index, 0, key);
    this.values.splice(index, 0, value);
    // Keys that arrive in ascending order would leave every leaf half empty if it were split in the middle.
    if (this.size <= maxEntries) return undefined;
    return this.split(index === this.size - 1 ? maxEntries : this.size >> 1);
  }

  delete(key: ByteString): boolean {
    const index = lowerBound(this.keys, key);
    if (this.keys[index] !== key) return false;
    this.keys.splice(index, 1);
    this.values.splice(index, 1);
    return true;
  }

  visit(from: ByteString, to: ByteString | undefined, visitor: Visitor<V>): boolean {
    for (let index = lowerBound(this.keys, from); index < this.size; index++) {
      if (to !== undefined && (this.keys[index] as ByteString) >= to) return false;
      if (!visitor(this.values[index] as V)) return false;
    }
    return true;
  }

  split(index: number): Split<V> {
    const right = new Leaf(this.keys.splice(index), this.values.splice(index));
    return { separator: right.keys[0] as ByteString, right };
  }

  absorb(right: Leaf<V>): void {
    this.keys.push(...right.keys);
    this.values.push(...right.values);
  }
}

/**
 * An inner node. `separators[i]` is greater than every key in `children[i]`, and at most the
 * smallest key in `children[i + 1]`.
 */
export class Branch<V> {
  readonly separators: ByteString[];
  readonly children: TreeNode<V>[];

  constructor(separators: ByteString[], children: TreeNode<V>[]) {
    this.separators = separators;
    this.children = children;
  }

  get size(): number {
    return this.children.length;
  }

  /** The child whose part of the keys contains this one. */
  childFor(key: ByteString): TreeNode<V> {
    return this.#child(upperBound(this.separators, key));
  }

  insert(key: ByteString, value: V): Split<V> | undefined {
    const index = upperBound(this.separators, key);
    const split = this.#child(index).insert(key, value);
    if (split === undefined) return undefined;
    this.separators.splice(index, 0, split.separator);
    this.children.splice(index + 1, 0, split.right);
    if (this.size <= maxEntries) return undefined;
    return this.split(index + 1 === this.size - 1 ? maxEntries : this.size >> 1);
  }

  delete(key: ByteString): boolean {
    const index = upperBound(this.separators, key);
    const child = this.#child(index);
    if (!child.delete(key)) return false;
    if (child.size < minEntries && this.size > 1) this.#rebalance(Math.max(0, index - 1));
    return true;
  }

  visit(from: ByteString, to: ByteString | undefined, visitor: Visitor<V>): boolean {
    for (let index = upperBound(this.separators, from); index < this.size; index++) {
      if (!this.#child(index).visit(from, to, visitor)) return false;
    }
    return true;
  }

  split(index: number): Split<V> {
    const children = this.children.splice(index);
    const separators = this.separators.splice(index - 1);
    const separator = separators.shift() as ByteString;
    return { separator, right: new Branch(separators, children) };
  }

  absorb(separator: ByteString, right: Branch<V>): void {
    this.separators.push(separator, ...right.separators);
    this.children.push(...right.children);
  }

  /** Merges the child at `index` with the next child, and splits the result if it is too large. */
  #rebalance(index: number): void {
    const [left, right] = [this.#child(index), this.#child(index + 1)];
    if (left instanceof Leaf) left.absorb(right as Leaf<V>);
    else left.absorb(this.separators[index] as ByteString, right as Branch<V>);
    if (left.size <= maxEntries) {
      this.separators.splice(index, 1);
      this.children.splice(index + 1, 1);
      return;
    }
    const split = left.split(left.size >> 1);
    this.separators[index] = split.separator;
    this.children[index + 1] = split.right;
  }

  #child(index: number): TreeNode<V> {
    return this.children[index] as TreeNode<V>;
  }
}

/** The position of the first key that is not below `key`. */
function lowerBound(keys: readonly ByteString[], key: ByteString): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] as ByteString) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The position of the first key above `key`. */
function upperBound(keys: readonly ByteString[], key: ByteString): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] as ByteString) <= key) low = middle + 1;
    else high = middle;
  }
  return low;
}
