import { SavedRows } from "./saved-rows.ts";
import { finalProgress, type TrackedItem, toKey } from "./tracked-item.ts";

/** How many items are saved. Older ones are no longer known as the app's after a restart. */
const maxSavedItems = 100_000;

/** Keeps the app's open invoices and payments across the restarts of a stored lab. */
export class SavedItems {
  readonly #saved: SavedRows<TrackedItem> | undefined;

  constructor(records: Map<string, unknown> | undefined, identity: string) {
    this.#saved = records && new SavedRows(records, `${identity} item`);
  }

  /** Lists the keys of the items that are held or in flight, or have an unsent change. */
  listActive(): string[] {
    return [...(this.#saved?.rows ?? [])]
      .filter(([, item]) => item.isUnresolved || item.sentProgress < (item.change?.progress ?? 0))
      .map(([key]) => key);
  }

  load(key: string): TrackedItem | undefined {
    const item = this.#saved?.rows.get(key);
    return item && { ...item };
  }

  /** Saves an item without its streams, which a restart ends. */
  save({ polls: _, ...item }: TrackedItem, sentProgress = item.sentProgress): void {
    const saved = this.#saved;
    if (saved === undefined) return;
    const key = toKey(item.kind, item.hash);
    if (sentProgress >= Math.max(finalProgress, item.change?.progress ?? 0)) {
      saved.delete(key);
      return;
    }
    const { openStream, globalStream, nextGlobalStream, interruptedReplay, ...rest } =
      item.change ?? {};
    const change = item.change && ({ ...rest, isRestored: true } as TrackedItem["change"]);
    saved.set(key, { ...item, sentProgress, change, isOverdue: false, ownStream: undefined });
    if (saved.rows.size > maxSavedItems) saved.delete(saved.rows.keys().next().value as string);
  }

  delete(key: string): void {
    this.#saved?.delete(key);
  }
}
