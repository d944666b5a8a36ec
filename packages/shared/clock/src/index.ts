export { AsyncQueue } from "./async-queue.ts";
export { type Clock, nothingSettled, type Timer } from "./clock.ts";
export { formatRoundedSeconds, formatSeconds } from "./format-duration.ts";
export { formatDateTime, formatTimeOfDay } from "./format-time.ts";
export { HeartbeatClock } from "./heartbeat-clock.ts";
export { createHostClock, type HostClock, untilResumed } from "./host-clock.ts";
export { LinkedAbortController } from "./linked-abort-controller.ts";
export { type Duration, parseDuration, toMilliseconds } from "./parse-duration.ts";
export { poll } from "./poll.ts";
export { createPromptClock } from "./prompt-clock.ts";
export { createSeededRandom, createSystemRandom, type Random } from "./random.ts";
export { createRealClock } from "./real-clock.ts";
export { createScaledClock, type ScaledClock } from "./scaled-clock.ts";
export {
  abortable,
  ignoreTimeout,
  type TimeLimit,
  TimeoutError,
  withTimeLimit,
  withTimeout,
} from "./timeout.ts";
export { nextTurn, settle } from "./timer-queue.ts";
export { itemsPerTurn, mapInTurns, partsInTurns, workInTurns } from "./turns.ts";
export { requireRealNextTick } from "./unfaked/host-process.ts";
export {
  createVirtualClock,
  type VirtualClock,
  type VirtualClockOptions,
} from "./virtual-clock.ts";
export { Wakeup } from "./wakeup.ts";
