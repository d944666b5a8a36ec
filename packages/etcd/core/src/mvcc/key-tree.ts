import type { ByteString } from "../common/requests.ts";
import { Branch, Leaf, maxEntries, type TreeNode, type Visitor } from "./key-tree-node.ts";

/**
 * A map from keys to values that is ordered by key: a B+tree. Finding, adding and deleting cost O(log n); a visit costs
 * O(log n) plus the entries that it passes.
 *
 * All entries are in leaves of at most 64; branches hold only separators. Example, with at most 4 entries per node, adding
 * "a" to "e" in this order and then deleting "a", "b" and "c":
 *
 *     [a b c d]  →  [a b c d] "e" [e]  →  [b c d] "e" [e]  →  [d] "e" [e] are merged  →  [d e]
 *
 * Mirrors: the part of google/btree in etcd's index; a B+tree instead, because a range is then a walk over arrays.
 */
export class KeyTree<V> {
  #root: TreeNode<V> = new Leaf();
  /**
   * Caches the most recently used leaf. It often saves a lookup, because a put reads its key before
   * writing it, and a transaction's keys tend to be adjacent.
   */
  #recent: Leaf<V> | undefined;
  #size = 0;

  /** The number of keys. */
  get size(): number {
    return this.#size;
  }

  /** The number of nodes on the way to a key: the cost of finding one. */
  get depth(): number {
    let depth = 1;
    let node = this.#root;
    for (; node instanceof Branch; depth++) node = node.children[0] as TreeNode<V>;
    return depth;
  }

  get(key: ByteString): V | undefined {
    return this.#findLeaf(key).get(key);
  }

  /** Gives an existing key another value. Throws an Error when it does not exist. */
  replace(key: ByteString, value: V): void {
    this.#findLeaf(key).replace(key, value);
  }

  /** Adds a key. Throws an Error when it exists. */
  insert(key: ByteString, value: V): void {
    const leaf = this.#findLeaf(key);
    if (leaf.size < maxEntries) leaf.insert(key, value);
    else {
      const split = this.#root.insert(key, value);
      if (split !== undefined) {
        this.#root = new Branch([split.separator], [this.#root, split.right]);
      }
    }
    this.#size += 1;
  }

  /** Deletes a key; false when it does not exist. */
  delete(key: ByteString): boolean {
    if (!this.#root.delete(key)) return false;
    // Leaves may have been merged.
    this.#recent = undefined;
    this.#size -= 1;
    if (this.#root instanceof Branch && this.#root.size === 1) {
      this.#root = this.#root.children[0] as TreeNode<V>;
    }
    return true;
  }

  /** The leaf that has a key, or would have it. */
  #findLeaf(key: ByteString): Leaf<V> {
    if (this.#recent?.spans(key) === true) return this.#recent;
    let node = this.#root;
    while (node instanceof Branch) node = node.childFor(key);
    this.#recent = node;
    return node;
  }

  /**
   * Calls the visitor with the values of the keys from `from` up to `to` (undefined: no bound), in ascending order,
   * until it returns false. The visitor must not modify the tree.
   */
  visit(from: ByteString, to: ByteString | undefined, visitor: Visitor<V>): void {
    this.#root.visit(from, to, visitor);
  }
}
