import type { Outpoint, Transaction } from "./transaction.ts";

/** The most unconfirmed ancestors or descendants of a transaction, including itself. */
export const maxChainLength = 25;
/** The same limit in vbytes. */
const maxChainVsize = 101_000;
/** The largest child that may exceed its only ancestor's limits. Mirrors: the CPFP carve-out. */
const maxCarveOutVsize = 10_000;

type IndexedTransaction = Transaction & { readonly height: number | undefined };

/** The lookups of a chain that relate transactions to each other. */
interface TransactionLookup {
  transaction(txid: string): IndexedTransaction | undefined;
  spenderOf(outpoint: Outpoint): IndexedTransaction | undefined;
}

/** Decides whether an output ties the transaction that spends it to the one that created it. */
type LinkFilter = (outpoint: Outpoint) => boolean;

/** Returns a transaction's virtual size. */
export function getVsize({ weight }: Transaction): number {
  return Math.ceil(weight / 4);
}

/** The relations between unconfirmed transactions, and bitcoind's limits on them. */
export class MempoolChains {
  readonly #chain: TransactionLookup;
  readonly #isLink: LinkFilter;

  constructor(chain: TransactionLookup, isLink: LinkFilter = () => true) {
    this.#chain = chain;
    this.#isLink = isLink;
  }

  /** Returns the unconfirmed transactions whose outputs a transaction spends. */
  listParents({ inputs }: Transaction): readonly Transaction[] {
    const parents = inputs
      .filter(this.#isLink)
      .flatMap(({ txid }) => this.#chain.transaction(txid) ?? []);
    return [...new Set(parents)].filter(({ height }) => height === undefined);
  }

  /** Returns the transactions that spend a transaction's outputs. */
  listChildren({ txid, outputs }: Transaction): readonly Transaction[] {
    const links = outputs.map((_output, index) => ({ txid, index })).filter(this.#isLink);
    return [...new Set(links.flatMap((outpoint) => this.#chain.spenderOf(outpoint) ?? []))];
  }

  /** Returns a transaction, followed by its unconfirmed ancestors. */
  withAncestors(transaction: Transaction): readonly Transaction[] {
    return collect([transaction], (member) => this.listParents(member));
  }

  /** Returns a transaction, followed by its descendants. */
  withDescendants(transaction: Transaction): readonly Transaction[] {
    return collect([transaction], (member) => this.listChildren(member));
  }

  /** Returns the other unconfirmed transactions that spend one of a transaction's inputs. */
  listConflicts({ txid, inputs }: Transaction): readonly Transaction[] {
    const spenders = new Set(inputs.flatMap((input) => this.#chain.spenderOf(input) ?? []));
    return [...spenders].filter((other) => other.height === undefined && other.txid !== txid);
  }

  /** Returns what a transaction would evict: its conflicts, followed by their descendants. */
  listReplaced(transaction: Transaction): readonly Transaction[] {
    return collect(this.listConflicts(transaction), (member) => this.listChildren(member));
  }

  /** Returns the size of the largest family that a child of an unconfirmed transaction would join. */
  measure(transaction: Transaction): number {
    const ancestors = this.withAncestors(transaction);
    const sizes = ancestors.map((ancestor) => this.withDescendants(ancestor).length);
    return Math.max(ancestors.length, ...sizes);
  }

  /**
   * Returns the limit that a new transaction would exceed, in bitcoind's words. Mirrors: Bitcoin
   * Core CalculateMemPoolAncestors.
   */
  findExceededLimit(transaction: Transaction): string | undefined {
    if (this.#chain.transaction(transaction.txid) !== undefined) return undefined;
    if (this.listParents(transaction).length >= maxChainLength)
      return `too many unconfirmed parents [limit: ${maxChainLength}]`;
    const [vsize, family] = [getVsize(transaction), this.withAncestors(transaction)];
    if (family.length > maxChainLength)
      return `too many unconfirmed ancestors [limit: ${maxChainLength}]`;
    const isCarvedOut = family.length === 2 && vsize <= maxCarveOutVsize;
    const replaced = new Set(this.listReplaced(transaction));
    for (const ancestor of family.slice(1)) {
      const descendants = this.withDescendants(ancestor).filter((member) => !replaced.has(member));
      if (sumVsizes(descendants) + vsize > maxChainVsize + (isCarvedOut ? maxCarveOutVsize : 0))
        return `exceeds descendant size limit for tx ${ancestor.txid} [limit: ${maxChainVsize}]`;
      if (descendants.length >= maxChainLength + Number(isCarvedOut))
        return `too many descendants for tx ${ancestor.txid} [limit: ${maxChainLength}]`;
    }
    return family.length > 1 && sumVsizes(family) > maxChainVsize
      ? `exceeds ancestor size limit [limit: ${maxChainVsize}]`
      : undefined;
  }
}

/** Returns transactions, given by ID, in their order, except that each follows its parents. */
export function sortParentsFirst<T extends Transaction>(
  byId: ReadonlyMap<string, T>,
): readonly T[] {
  const sorted = new Map<string, T>();
  // The faucet's chains can be too long for recursion.
  const stack = [...byId.values()].reverse();
  for (let next = stack.at(-1); next !== undefined; next = stack.at(-1)) {
    const parents = next.inputs.flatMap(({ txid }) =>
      sorted.has(txid) ? [] : (byId.get(txid) ?? []),
    );
    if (parents.length > 0) stack.push(...parents);
    else sorted.set(next.txid, stack.pop() as T);
  }
  return [...sorted.values()];
}

function collect(
  first: readonly Transaction[],
  listNext: (member: Transaction) => readonly Transaction[],
): readonly Transaction[] {
  const family = new Set(first);
  for (const member of family) for (const next of listNext(member)) family.add(next);
  return [...family];
}

function sumVsizes(transactions: readonly Transaction[]): number {
  return transactions.reduce((total, member) => total + getVsize(member), 0);
}
