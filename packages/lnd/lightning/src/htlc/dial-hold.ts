/** Keeps a starting process from connecting to its peers, so that it serves with inactive channels. */
export class DialHold {
  #isReleased = false;
  #dial: (() => void) | undefined;

  get isReleased(): boolean {
    return this.#isReleased;
  }

  /** Calls `dial` on the release, or at once if that has happened. */
  defer(dial: () => void): void {
    if (this.#isReleased) dial();
    else this.#dial = dial;
  }

  /** Lets the process connect, and returns whether it was waiting for that. */
  release(): boolean {
    const dial = this.#dial;
    this.#isReleased = true;
    this.#dial = undefined;
    dial?.();
    return dial !== undefined;
  }
}
