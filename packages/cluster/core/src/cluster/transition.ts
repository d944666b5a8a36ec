/** Marks the time during which a process is being started or killed. Other actions wait for it. */
export class Transition {
  /** Resolves at the end of the current transition. Undefined if there is none. */
  pending: Promise<void> | undefined;

  /** Begins a transition, which lasts until the returned function is called. */
  begin(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.pending = promise;
    return () => {
      this.pending = undefined;
      resolve();
    };
  }
}
