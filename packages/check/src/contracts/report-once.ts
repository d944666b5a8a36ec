import { ProxyError } from "../harness/proxies/proxy-error.ts";
import { type ContractCase, ContractError } from "./contract.ts";

/** Returns whether an error says that the subject could not be tested, rather than that it failed. */
function isSetupError(error: unknown): error is Error {
  if (error instanceof ContractError) return error.isInconclusive === true;
  return error instanceof TypeError || error instanceof ProxyError;
}

/**
 * Makes a broken setup one failure. The first case that runs into it rejects, now and when it is
 * repeated, and the other cases of the same subject are skipped. A case that cannot be skipped
 * rejects too, since it would otherwise show as a pass.
 */
export function reportSetupOnce<Subject extends object>(
  cases: readonly ContractCase<Subject>[],
): readonly ContractCase<Subject>[] {
  const reporters = new WeakMap<Subject, Map<string, string>>();
  const findReporter = (subject: Subject, message: string, id: string) => {
    if (Object(subject) !== subject) return id;
    const byMessage = reporters.get(subject) ?? new Map<string, string>();
    reporters.set(subject, byMessage);
    if (!byMessage.has(message)) byMessage.set(message, id);
    return byMessage.get(message);
  };
  return cases.map(({ id, name, run }) => ({
    id,
    name,
    // A rest parameter keeps `run.length` at 1. Jest's `test.each` would take a second for `done`.
    async run(subject, ...[context]) {
      try {
        await run(subject);
      } catch (error) {
        if (!isSetupError(error)) throw error;
        const reporter = findReporter(subject, error.message, id);
        if (reporter === id || typeof context?.skip !== "function") throw error;
        context.skip(`not judged, for the reason that the case "${reporter}" reports`);
      }
    },
  }));
}
