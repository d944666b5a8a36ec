import { once } from "node:events";
import { request } from "node:http";
import { json } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { withTimeout } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { is } from "@leaderlab/options";
import { namesTrace, type TraceReport } from "./save-trace.ts";
import { type EndedTest, endTest, hasOwnLabs, readNodeTest } from "./test-labs.ts";

const requestTimeoutMs = 3000;
const clock = createRealClock();

/** A finished test, normalized across test runners. */
interface RunnerTest extends EndedTest {
  /** Adds a report to the runner's output for the failed test. */
  show(report: TraceReport): unknown;
  /** Whether the labs of this process have been reported without the hook. */
  readonly isAutomatic?: true;
}

interface RunnerError {
  readonly name?: string;
  readonly message?: string;
  readonly stack?: string;
}

interface VitestTask {
  readonly name: string;
  readonly fails?: boolean;
  readonly result?: {
    readonly state: string;
    readonly startTime?: number;
    readonly errors?: RunnerError[];
  };
}

interface PlaywrightInfo {
  readonly title: string;
  readonly duration: number;
  readonly status: string;
  readonly expectedStatus: string;
  readonly errors: RunnerError[];
  attach(name: string, options: { path: string }): Promise<void>;
}

interface JestState {
  /** An entry of `errors` may be a pair of the error and the test's stack trace. */
  readonly currentlyRunningTest: {
    readonly name: string;
    readonly startedAt: number;
    readonly errors: unknown[];
  };
}

/**
 * Makes each failed test of Vitest, Jest or Playwright show what your app and lnd said to each other,
 * and save that as a trace. node:test does so without it. If the tests start no lab, it asks the one
 * at `LEADERLAB_API`.
 *
 * @example
 * explainFailures(afterEach); // In Playwright: explainFailures(test.afterEach);
 */
export function explainFailures(afterEach: (hook: () => Promise<void>) => unknown): void {
  is.callback(afterEach, "explainFailures: your test runner's afterEach");
  const hook = async (...args: unknown[]) => {
    const test = readTest(afterEach, args);
    try {
      const own = test.isAutomatic ? [] : endTest(test);
      for (const report of hasOwnLabs() ? own : await endRemoteTest(test)) await test.show(report);
    } catch (error) {
      // An error in a hook would fail a test that has passed, and keep the other hooks from running.
      const text = `leaderlab got no trace: ${(error as Error).message}`;
      if (test.errors !== undefined) await test.show({ text, path: null });
    }
  };
  // Vitest and Playwright read a hook's source to see which fixtures it needs.
  afterEach(Object.assign(hook, { toString: () => "async ({}) => {}" }));
}

const listMessages = (errors: readonly unknown[] = []) =>
  errors.flat().map((error) => String(Object(error).message));

function readTest(afterEach: object, [first, second]: readonly unknown[]): RunnerTest {
  if ("expectedStatus" in Object(second)) return readPlaywrightTest(second as PlaywrightInfo);
  if ("task" in Object(first)) return readVitestTest((first as { task: VitestTask }).task);
  if ("diagnostic" in Object(first)) {
    const context = first as TestContext;
    const show = ({ text }: TraceReport) => context.diagnostic(text);
    return { ...readNodeTest(context), show, isAutomatic: true };
  }
  return readJestTest(afterEach);
}

function readPlaywrightTest(info: PlaywrightInfo): RunnerTest {
  const hasFailed = ["failed", "timedOut"].includes(info.status);
  return {
    name: info.title,
    startUnixMs: clock.unixNow() - info.duration,
    errors:
      hasFailed && info.status !== info.expectedStatus ? listMessages(info.errors) : undefined,
    async show({ text, path }) {
      info.errors.push({ message: text });
      if (path !== null) await info.attach("leaderlab trace", { path });
    },
  };
}

function readVitestTest({ name, fails, result }: VitestTask): RunnerTest {
  return {
    name,
    startUnixMs: result?.startTime ?? 0,
    errors: result?.state === "fail" && !fails ? listMessages(result.errors) : undefined,
    show: ({ text }) => result?.errors?.push({ name: "leaderlab", message: text }),
  };
}

/** Jest passes no result to a hook, so this reads jest-circus's state from the test's sandbox. */
function readJestTest(afterEach: object): RunnerTest {
  const sandbox = afterEach.constructor("return globalThis")();
  const key = Object.getOwnPropertySymbols(sandbox).find(
    ({ description }) => description === "JEST_STATE_SYMBOL",
  );
  if (key === undefined) {
    throw new TypeError(
      "explainFailures: this test runner is not supported. Pass the afterEach of Vitest, Jest, Playwright or node:test.",
    );
  }
  const { name, startedAt, errors } = (sandbox[key] as JestState).currentlyRunningTest;
  // A snapshot that differs does not throw.
  const all = [...errors, ...(sandbox.expect?.getState().suppressedErrors ?? [])];
  return {
    name,
    startUnixMs: startedAt,
    errors: all.length > 0 ? listMessages(all) : undefined,
    show: ({ text }) => errors.push({ message: text, stack: text }),
  };
}

/** Does what `endTest` does, for a lab in another process. */
async function endRemoteTest({
  name,
  startUnixMs,
  errors,
}: EndedTest): Promise<readonly TraceReport[]> {
  const url = process.env["LEADERLAB_LAB_URL"] || process.env["LEADERLAB_API"];
  if (!url) return [];
  const saves = errors !== undefined && !errors.some(namesTrace);
  const route = new URL(`api/trace/${saves ? "save" : "mark"}`, url.replace(/\/?$/, "/"));
  const test = { name: name.slice(0, 1000), durationMs: clock.unixNow() - startUnixMs };
  const reply = await withTimeout(clock, requestTimeoutMs, (signal) =>
    post(route, saves ? test : {}, signal),
  );
  return saves ? [reply as TraceReport] : [];
}

/** A test's environment may have replaced `fetch`. */
async function post(url: URL, body: object, signal: AbortSignal): Promise<unknown> {
  const headers = { "Content-Type": "application/json" };
  const sent = request(url, { method: "POST", headers, signal, agent: false });
  const [response] = await once(sent.end(JSON.stringify(body)), "response");
  const reply = await json(response);
  if (response.statusCode === 200) return reply;
  throw new Error(Object(reply).error);
}
