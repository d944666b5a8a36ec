import type { ProxySetting } from "../../../model/deployment/proxied-pool.ts";
import {
  type HaproxyFile,
  type HaproxySection,
  lastLine,
  linesWithDefaults,
} from "./read-haproxy.ts";

/** The conditions of `retry-on` that HAProxy can meet after lnd has executed the request. */
const lateConditions = /^(all-retryable-errors|empty-response|junk-response|response-timeout|500)$/;

/** A rule with one of these words may keep writes from being retried, so only a run can tell. */
const restriction = /^(disable-l7-retry|method|!?METH_\w+)$/;

/** Finds a `retry-on` that makes a backend repeat writes. Returns undefined if a rule may exempt them. */
export function findRetry(
  backend: HaproxySection,
  frontends: readonly HaproxySection[],
  file: HaproxyFile,
): ProxySetting | undefined {
  const line = lastLine(backend, "retry-on");
  const condition = line?.words.find(({ text }) => lateConditions.test(text));
  const isLimited = [backend, ...frontends]
    .flatMap(linesWithDefaults)
    .some(({ words }) => words.some(({ text }) => restriction.test(text)));
  const hasNoRetries = lastLine(backend, "retries")?.words[1]?.text === "0";
  if (line === undefined || condition === undefined || isLimited || hasNoRetries) return undefined;
  return { name: `retry-on ${condition.text}`, position: file.at(line.from, line.to) };
}
