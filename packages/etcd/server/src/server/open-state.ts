import { createRealClock } from "@leaderlab/clock/real";
import { type ListenersOptions, requireFreePorts } from "../api/listeners/listeners.ts";
import { silentLog } from "../common/log.ts";
import { type DurableState, openDurableState, type StateHolder } from "../storage/durable-state.ts";
import type { EtcdOptions } from "./etcd-options.ts";

/**
 * Loads `stateFile` or `dataDir` into `stateHolder`. If another server holds the file, the ports in
 * `listeners` are probed first, so that a port conflict fails at once instead of after the wait.
 */
export function openState(
  options: EtcdOptions,
  stateHolder: StateHolder,
  listeners: ListenersOptions = options,
): Promise<DurableState> {
  const { stateFile: path, dataDir, startSignal: signal, log = silentLog } = options;
  const beforeWait = () => requireFreePorts(listeners);
  const waitClock = createRealClock();
  return openDurableState({ path, dataDir, stateHolder, log, waitClock, signal, beforeWait });
}
