/** Knows which labs a test has used, so that its failure can be explained after they have stopped. */
import { subscribe } from "node:diagnostics_channel";
import type { TestContext } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import type { LabTracer } from "./lab-tracer.ts";
import { namesTrace, reportTrace, type TraceReport } from "./save-trace.ts";
import type { Trace } from "./trace.ts";

/** How many stopped labs wait for the end of their test, and how many labs one failure reports. */
const [maxStoppedLabs, maxReportedLabs] = [10, 3];

/** A test that has just ended. */
export interface EndedTest {
  readonly name: string;
  /** The test's start, in Unix milliseconds of real time. */
  readonly startUnixMs: number;
  /** The messages of its errors. Undefined if it has passed. */
  readonly errors: readonly string[] | undefined;
}

/** A lab, or its last trace, and the test of node:test that has started it. */
interface TestLab {
  source: LabTracer | Trace;
  owner: TestContext | undefined;
}

const clock = createRealClock();
const nodeTestStarts = new WeakMap<object, number>();
let labs: TestLab[] = [];
let hasStartedLab = false;
let isNodeTest = false;

const isRunning = (source: TestLab["source"]): source is LabTracer => "capture" in source;

/** node:test wraps each file in a test, which owns the file's hooks. */
const isFile = ({ name }: TestContext) => name === "<root>";

/** Loading node:test takes time, so this waits until it is known to run. */
const getNodeTest = () =>
  isNodeTest ? (process.getBuiltinModule("node:test").getTestContext() as TestContext) : undefined;

/** Whether the tests of this process start their own labs. */
export const hasOwnLabs = () => hasStartedLab;

/** Follows a lab that a test has started. `stopping` resolves before anything is stopped. */
export function trackLab(tracer: LabTracer, stopping: Promise<unknown>): void {
  const lab: TestLab = { source: tracer, owner: getNodeTest() };
  hasStartedLab = true;
  labs.push(lab);
  stopping
    .then(() => {
      lab.source = tracer.capture();
      return labs.filter(({ source }) => !isRunning(source)).slice(0, -maxStoppedLabs);
    })
    // A lab that has failed may have nothing left to read.
    .catch(() => [lab])
    .then((old) => {
      labs = labs.filter((each) => !old.includes(each));
    });
}

/** Returns a report for each lab of a test that has failed, and marks the test's end in each. */
export function endTest(test: EndedTest, context?: TestContext): readonly TraceReport[] {
  const { name, errors, startUnixMs } = test;
  // A fixture stops its lab only after the hook of its test has run.
  const current = labs.filter(
    ({ source }) => isRunning(source) || source.end.realUnixMs > startUnixMs,
  );
  const own = current.filter(({ owner }) => owner === context);
  const isShared = ({ owner }: TestLab) =>
    owner === undefined || isFile(owner) || context?.fullName.startsWith(`${owner.fullName} > `);
  const used = own.length > 0 ? own : current.filter(isShared);
  // A failed sweep or flow has explained itself.
  const reported =
    errors === undefined || errors.some(namesTrace) ? [] : used.slice(-maxReportedLabs);
  const reports = reported.map(({ source }, index) => {
    const report = reportTrace(isRunning(source) ? source.capture() : source, name, startUnixMs);
    const number = used.length - reported.length + index + 1;
    const heading = `Lab ${number} of the ${used.length} that ran during this test.\n`;
    return used.length > 1 ? { ...report, text: heading + report.text } : report;
  });
  for (const { source } of used) if (isRunning(source)) source.mark();
  // A lab that is still running after its test counts as shared by later tests.
  for (const lab of own) lab.owner = undefined;
  labs = labs.filter((lab) => isRunning(lab.source) || !used.includes(lab));
  return reports;
}

/** Reads the result of a test of node:test that has ended. */
export function readNodeTest(context: TestContext): EndedTest {
  const { fullName: name, passed, error } = context;
  const message = String(Object(error?.cause ?? error).message);
  const startUnixMs = nodeTestStarts.get(context) ?? 0;
  return { name, startUnixMs, errors: passed ? undefined : [message] };
}

subscribe("tracing:node.test:start", () => {
  isNodeTest = true;
  nodeTestStarts.set(getNodeTest() ?? {}, clock.unixNow());
});

subscribe("tracing:node.test:end", (message) => {
  isNodeTest = true;
  const context = labs.length > 0 && (message as { type: string }).type === "test" && getNodeTest();
  if (!context || isFile(context)) return;
  try {
    for (const { text } of endTest(readNodeTest(context), context)) context.diagnostic(text);
  } catch (error) {
    // A subscriber's error would end the whole process.
    if (!context.passed) context.diagnostic(`leaderlab got no trace: ${(error as Error).message}`);
  }
});
