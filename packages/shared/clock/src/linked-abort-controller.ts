/** A signal's linked controllers. They share one listener, because Node warns about more than ten. */
interface Links {
  readonly children: Set<LinkedAbortController>;
  readonly onAbort: () => void;
}

const linksByParent = new WeakMap<AbortSignal, Links>();

/**
 * An abort controller that also aborts when one of its parent signals does, with the same reason.
 * Call `abort` or `unlink` when the work ends, so that the parents let go of it.
 *
 * It replaces `AbortSignal.any`, which cannot be unlinked: while its signal has a listener and is
 * not aborted, a long-lived parent retains it.
 */
export class LinkedAbortController {
  readonly #controller = new AbortController();
  readonly #parents: AbortSignal[];

  constructor(...parents: (AbortSignal | undefined)[]) {
    this.#parents = parents.filter((parent) => parent !== undefined);
    const aborted = this.#parents.find((parent) => parent.aborted);
    if (aborted !== undefined) this.abort(aborted.reason);
    else for (const parent of this.#parents) getLinks(parent).children.add(this);
  }

  /** Node creates the signal on first use, which costs more than the rest of the controller. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  abort(reason?: unknown): void {
    this.unlink();
    this.#controller.abort(reason);
  }

  /** Stops following the parents, without aborting. */
  unlink(): void {
    for (const parent of this.#parents.splice(0)) {
      const links = linksByParent.get(parent);
      links?.children.delete(this);
      if (links?.children.size !== 0) continue;
      parent.removeEventListener("abort", links.onAbort);
      linksByParent.delete(parent);
    }
  }
}

function getLinks(parent: AbortSignal): Links {
  const existing = linksByParent.get(parent);
  if (existing !== undefined) return existing;
  const links: Links = {
    children: new Set(),
    onAbort() {
      for (const child of links.children) child.abort(parent.reason);
    },
  };
  linksByParent.set(parent, links);
  parent.addEventListener("abort", links.onAbort);
  return links;
}
