import assert from "node:assert/strict";
import { test } from "node:test";
import { readNetworkPlan, readYaml, ScenarioError } from "@leaderlab/cluster-core/formats";
import * as z from "zod";
import { readScenario } from "./read-scenario.ts";

const head = "scenario: x\ntitle: t\n";
const doubled = Array.from({ length: 8 }, (_, index) => {
  const aliases = index === 0 ? '"lol"' : `[${`*a${index - 1}, `.repeat(9)}]`;
  return `a${index}: &a${index} ${aliases}\n`;
}).join("");

test("a mistake is reported with what the field takes, or which one was meant", () => {
  const rest = "steps: []\nexpect:\n";
  const wrong = {
    "ttl: 60\n": "x.yaml:3:6: ttl: takes a duration such as 60s, 500ms or 1m30s, not 60",
    "node: 2\n": "x.yaml:1:1: unknown field node (did you mean nodes?)",
    "nodes: two\n": "x.yaml:3:8: nodes: expected number, not string",
  };
  const readError = (text: string) => {
    try {
      readScenario(text, "x.yaml");
    } catch (error) {
      return (error as Error).message;
    }
    return undefined;
  };
  for (const [line, message] of Object.entries(wrong)) {
    assert.equal(readError(`${head}${line}${rest}  - { state: { lnd-1: down } }\n`), message);
  }
  assert.equal(
    readError(`${head}${rest}  - { window: noLeader, lasts: 5s }\n`),
    'x.yaml:5:32: expect.0.lasts: takes the shortest and the longest time, such as [0s, 5s], not "5s"',
  );
  assert.equal(readError(`scenario: x\n${rest}  []\n`), "x.yaml:1:1: title: is missing");
});

test("a text that takes more than a scenario has is refused with its position", () => {
  const wrong: readonly (readonly [string, RegExp])[] = [
    [`${head}${doubled}`, /^x\.yaml:1:1: Excessive alias count/],
    [`${head}steps: ${"[".repeat(10_000)}`, /^x\.yaml:1:1: .*nested more than 50 levels/],
    [`${head}steps:\n${"  - stop: lnd-1\n".repeat(1001)}expect: []\n`, /: steps: .*1000 items/],
    [`${head}steps:\n${"  - stop: lnd-1\n".repeat(20_000)}`, /more than 50000 keys and values/],
    [`${head}steps:\n${"  - stop: lnd-1\n".repeat(1_000_000)}`, /^x\.yaml:1:1: .* limit of 1 MiB/],
    [`${head}steps:\n${"  - 1\n".repeat(900)}`, /^x\.yaml:4:5: steps\.0: /],
    [`version: 4\n${head}`, /^x\.yaml:1:\d+: version: must be 1, 2 or 3; upgrade leaderlab/],
  ];
  for (const [text, message] of wrong) {
    assert.throws(
      () => readScenario(text, "x.yaml"),
      (error) => error instanceof ScenarioError && message.test(error.message),
      String(message),
    );
  }
});

function problemsOf(text: string, schema?: z.ZodType): readonly string[] {
  try {
    if (schema === undefined) readScenario(text, "x");
    else readYaml(schema, text, "x");
  } catch (error) {
    return (error as Error).message.split("\n");
  }
  return [];
}

test("of several forms, the mistakes of the closest one are reported, at the nearest position that exists", () => {
  const expecting = (text: string) => problemsOf(`${head}steps: []\nexpect:\n  - ${text}\n`);
  assert.deepEqual(expecting("{ event: { kind: a }, time: 1 }"), [
    "x:5:5: expect.0: unknown field time (did you mean times?)",
  ]);
  assert.deepEqual(expecting("{ event: {} }"), ["x:5:14: expect.0.event.kind: is missing"]);
  assert.deepEqual(problemsOf(`${head}expect: []\nsteps:\n  - etcd: { lock: a }\n`), [
    "x:5:11: steps.0.etcd.ttl: is missing; it takes a duration such as 5s, 500ms or 1m30s",
  ]);
  const text = z.string();
  const shallow = z.strictObject({ a: z.any(), b: text });
  const deep = z.strictObject({ a: z.object({ c: text, d: text }) });
  assert.deepEqual(problemsOf("a: {}", z.union([shallow, deep])), [
    "x:1:4: a.c: is missing",
    "x:1:4: a.d: is missing",
  ]);
});

test("broken YAML is reported with its position, and ten mistakes are the limit", () => {
  assert.deepEqual(problemsOf("a: 1\na: 2\n"), ["x:2:1: Map keys must be unique"]);
  assert.deepEqual(problemsOf("", z.object({})), ["x:1:1: expected object, not null"]);
  assert.equal(problemsOf(`[${"1,".repeat(11)}]`, z.array(z.string())).length, 10);
});

test("a file without fields is answered with an example that parses", () => {
  const problems = {
    "": "empty",
    "# later\n": "empty",
    "---\n": "empty",
    "- kill: lnd-1": "a list",
    hello: "a single value",
  };
  for (const read of [readScenario, readNetworkPlan]) {
    for (const [text, problem] of Object.entries(problems)) {
      assert.throws(
        () => read(text, "x"),
        ({ message }: Error) => {
          read(message.split("\n\n")[1] ?? "", "example");
          return message.startsWith(`x:1:1: the file is ${problem}`);
        },
      );
    }
  }
});

test("a step with a time is answered with a step that parses", () => {
  const withStep = (step = "") => problemsOf(`${head}expect: []\nsteps:\n  - ${step}\n`);
  const [problem = ""] = withStep("{ at: 5s, kill: lnd-1 }");
  assert.match(problem, /unknown field at .*after: 5s/);
  assert.deepEqual(withStep(problem.split("`")[1]), []);
});

test("a text may have exactly 1 MiB and 50 levels, and a period exactly 10 ms", () => {
  const isRead = (text: string) => problemsOf(text, z.unknown()).length === 0;
  assert.deepEqual(
    [2 ** 20, 2 ** 20 + 1].map((bytes) => isRead("#".repeat(bytes))),
    [true, false],
  );
  assert.deepEqual(
    [50, 51].map((depth) => isRead("[".repeat(depth) + "]".repeat(depth))),
    [true, false],
  );
  const every = (period: string) => problemsOf(`${head}invoices: ${period}\nsteps: []\nexpect: []`);
  assert.deepEqual([every("10ms"), every("9ms")], [[], ["x:3:11: invoices: takes 10ms or longer"]]);
});

test("a no-break space is named, whether or not it breaks the syntax", () => {
  const text = "version: 2\nscenario: a\ntitle: a\nsteps:\n  - kill: lnd-1\nexpect: []\n";
  for (const field of ["version:", "kill:"])
    assert.throws(
      () => readScenario(text.replace(`${field} `, `${field}\u00a0`), "a.yaml"),
      /a no-break space/,
    );
});
