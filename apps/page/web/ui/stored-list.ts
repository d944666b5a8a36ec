/** A list in the browser's storage. If that refuses it, the list lasts until the page closes. */
export class StoredList {
  readonly #area: "localStorage" | "sessionStorage";
  readonly #key: string;
  #fallback: readonly unknown[] | undefined;

  constructor(area: "localStorage" | "sessionStorage", key: string) {
    this.#area = area;
    this.#key = key;
  }

  /** Reads the storage every time, so that one tab does not overwrite another's additions. */
  read(): readonly unknown[] {
    try {
      const list: unknown =
        this.#fallback ?? JSON.parse(window[this.#area].getItem(this.#key) ?? "[]");
      return Array.isArray(list) ? list : [];
    } catch {
      return [];
    }
  }

  readStrings(): readonly string[] {
    return this.read().filter((item) => typeof item === "string");
  }

  write(list: readonly unknown[]): void {
    try {
      window[this.#area].setItem(this.#key, JSON.stringify(list));
      this.#fallback = undefined;
    } catch {
      this.#fallback = list;
    }
  }
}
