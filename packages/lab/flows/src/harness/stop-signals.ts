const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * Calls `onSignal` at the first signal that would end the process. Test runners skip their hooks after
 * one. `onSignal` cleans up, and then calls `pass`, which lets the signal take its usual course: it
 * ends the process, unless another handler has taken that on. Returns a function that stops listening.
 */
export function onStopSignal(onSignal: (pass: () => void) => void): () => void {
  let hasFired = false;
  const stopListening = () => {
    for (const signal of stopSignals) process.off(signal, listener);
  };
  const listener = (signal: NodeJS.Signals) => {
    // On Ctrl-C, `node --test` sends SIGTERM too.
    if (hasFired) return;
    hasFired = true;
    const isHandled = process.listeners(signal).some((other) => !ownListeners.has(other));
    onSignal(() => {
      stopListening();
      if (!isHandled && process.listenerCount(signal) === 0) process.kill(process.pid, signal);
    });
  };
  ownListeners.add(listener);
  // It comes first, so that it can still count the handlers that were added with `once`.
  for (const signal of stopSignals) process.prependListener(signal, listener);
  return stopListening;
}

/** A process can run several contracts. The last of them to clean up passes the signal on. */
const ownListeners = new WeakSet<object>();
