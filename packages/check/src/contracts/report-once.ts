import { ProxyError } from "../harness/proxies/proxy-error.ts";
import { type ContractCase, ContractError } from "./contract.ts";

/** Returns whether an error says that the subject could not be tested, rather than that it failed. */
function isSetupError(error: unknown): error is Error {
  if (error instanceof ContractError) return error.isInconclusive === true;
  return error instanceof TypeError || error instanceof ProxyError;
}

/**
 * Makes a broken setup one failure. The first case that runs into it rejects, now and when it is
 * repeated, and the other cases of the same subject resolve without a verdict.
 */
export function reportSetupOnce<Subject extends object>(
  cases: readonly ContractCase<Subject>[],
): readonly ContractCase<Subject>[] {
  const reporters = new WeakMap<Subject, Map<string, string>>();
  const isReporter = (subject: Subject, message: string, id: string) => {
    if (Object(subject) !== subject) return true;
    const byMessage = reporters.get(subject) ?? new Map<string, string>();
    reporters.set(subject, byMessage);
    if (!byMessage.has(message)) byMessage.set(message, id);
    return byMessage.get(message) === id;
  };
  return cases.map(({ id, name, run }) => ({
    id,
    name,
    async run(subject) {
      try {
        await run(subject);
      } catch (error) {
        if (!isSetupError(error) || isReporter(subject, error.message, id)) throw error;
      }
    },
  }));
}
