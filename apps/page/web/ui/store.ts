import { useLayoutEffect, useState } from "preact/hooks";

/** State that changes outside of components, such as with time. They follow it with `useStore`. */
export class Store {
  readonly #listeners = new Set<() => void>();

  /** Calls `listener` after each change, until the returned function is called. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  protected notify(): void {
    for (const listener of this.#listeners) listener();
  }
}

/** Renders the component whenever a store changes. */
export function useStore(store: Store): void {
  const [, setRevision] = useState(0);
  useLayoutEffect(() => {
    const update = () => setRevision((revision) => revision + 1);
    // The store may have changed between the render and this effect.
    update();
    return store.subscribe(update);
  }, [store]);
}
