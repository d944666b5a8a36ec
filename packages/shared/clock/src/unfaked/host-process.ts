/**
 * Returns the real `process`. In Jest's sandbox, the global of that name is a copy, whose
 * `nextTick` Jest's fake timers replace.
 */
export function getHostProcess(): NodeJS.Process {
  return process.getBuiltinModule?.("node:vm").runInThisContext("process") ?? process;
}

/**
 * Throws if a test has faked the real `process.nextTick`. Node's sockets and streams call it
 * themselves, so no server in the process can answer.
 */
export function requireRealNextTick(): void {
  if (!("clock" in getHostProcess().nextTick)) return;
  throw new Error(
    "The fake timers replace process.nextTick, without which Node's sockets hang. " +
      'Leave "nextTick" out of toFake, as in useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }).',
  );
}
