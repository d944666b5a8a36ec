import { ProxyError } from "@leaderlab/check-proxy-runner";
import { type ContractCase, ContractError } from "./contract.ts";

/** Returns whether an error says that the subject could not be tested, rather than that it failed. */
function isSetupError(error: unknown): error is Error {
  if (error instanceof ContractError) return error.isInconclusive === true;
  return error instanceof TypeError || error instanceof ProxyError;
}

/**
 * Reports each setup error only once for a subject. The first case that hits it rejects, also on a
 * retry, and later cases are skipped. Without a `context.skip` they reject too, so that they do not
 * appear to pass.
 */
export function reportSetupOnce<Subject extends object>(
  cases: readonly ContractCase<Subject>[],
): readonly ContractCase<Subject>[] {
  const firstCases = new WeakMap<Subject, Map<string, string>>();
  const getFirstCaseId = (subject: Subject, message: string, id: string) => {
    // An invalid subject, such as a string, cannot be a WeakMap key.
    if (Object(subject) !== subject) return id;
    const byMessage = firstCases.get(subject) ?? new Map<string, string>();
    firstCases.set(subject, byMessage);
    if (!byMessage.has(message)) byMessage.set(message, id);
    return byMessage.get(message);
  };
  return cases.map(({ id, name, run }) => ({
    id,
    name,
    // The rest parameter keeps `run.length` at 1. Jest would treat a second parameter as a `done` callback.
    async run(subject, ...[context]) {
      try {
        await run(subject, context);
      } catch (error) {
        if (!isSetupError(error)) throw error;
        const firstCaseId = getFirstCaseId(subject, error.message, id);
        if (firstCaseId === id || typeof context?.skip !== "function") throw error;
        context.skip(`not judged, for the reason that the case "${firstCaseId}" reports`);
      }
    },
  }));
}
