import assert from "node:assert/strict";
import { test } from "node:test";
import { findAnswer, timeUntil } from "../simulation/find-answer.ts";
import { judgeTask } from "../simulation/judge-task.ts";
import { TimelineRun } from "../simulation/run-handle.ts";
import { lessonHeader, lessonWith, timelineFile } from "../testing/lessons.ts";
import {
  buildEvent,
  buildTimeline,
  elected,
  expires,
  invoiceAdded,
  invoiceFails,
  leads,
  type Script,
  waits,
} from "../testing/timelines.ts";
import { buildQuestion, readQuestionLink, writeQuestionLink } from "./custom-question.ts";
import { applyCustomSettings } from "./custom-settings.ts";
import { changeScenario, readLesson } from "./lesson.ts";
import { currentChoice } from "./lesson-choices.ts";
import { readText } from "./lesson-text.ts";
import { choiceLabel, getPrompt, isCorrectGuess } from "./prompt.ts";

const { scenario, task } = lessonHeader;
const asking = { stopAt: { kind: "killed" }, ask: "?" };
const timed = { ...asking, mark: { kind: "elected" }, answer: ["1s", "2s"], close: "500ms" };
const never = (kind: string) => ({ says: kind, when: [{ never: { kind } }] });
const killed = { kind: "killed", node: "a" } as const;
const runOf = (...script: Script) => new TimelineRun("x", timelineFile(script));

test("the lists of a lesson are as short as a page can show, and long enough for a choice", () => {
  const claim = never("x");
  const lists: readonly (readonly [number, number, unknown, (list: unknown[]) => object])[] = [
    [0, 5, "lnd-1", (lanes) => ({ lanes })],
    [0, 100, claim.when[0], (expect) => ({ scenario: { ...scenario, expect } })],
    [2, 4, "1s", (guesses) => ({ question: { ...timed, guesses } })],
    [2, 4, claim, (choose) => ({ question: { ...asking, choose } })],
    [2, 6, 1, (choices) => ({ task: { ...task, change: { nodes: { label: "N", choices } } } })],
  ];
  for (const [least, most, item, changesOf] of lists) {
    const withLength = (length: number) => lessonWith(changesOf(Array(length).fill(item)));
    for (const length of [least, most]) withLength(length);
    for (const length of least === 0 ? [most + 1] : [least - 1, most + 1]) {
      assert.throws(() => withLength(length), { name: "ScenarioError" });
    }
  }
});

test("a lesson's texts and goals may be short, but not empty", () => {
  const withChange = (ttl: object) => ({ task: { ...task, change: { ttl } } });
  const withGoals = (...pass: readonly object[]) => ({ task: { ...task, pass } });
  const readyAtOnce = (count: number) => withGoals({ readyAtOnce: count, lasts: ["0s", "1s"] });
  lessonWith(readyAtOnce(1));
  lessonWith(withChange({ label: "L", choices: [1, { says: "S", value: 2 }] }));
  for (const changes of [
    { title: "" },
    { idea: "" },
    { lesson: "Capital" },
    { question: { ...timed, ask: "" } },
    { task: { ...task, ask: "" } },
    withChange({ label: "", write: "a command" }),
    withChange({ label: "L", choices: [1, { says: "", value: 2 }] }),
    withGoals(),
    withGoals({ says: "S", when: [] }),
    readyAtOnce(0),
  ]) {
    assert.throws(() => lessonWith(changes), { name: "ScenarioError" }, JSON.stringify(changes));
  }
});

test("a lesson's header lies between its first line and the next ---, and the rest is its text", () => {
  const { text, seed } = lessonWith({}, "One\n---\nTwo\n");
  assert.deepEqual([text, seed], ["One\n---\nTwo", 1]);
  const header = JSON.stringify(lessonHeader);
  assert.equal(readLesson(`---\r${header}\r---`, "x").lesson, "small");
  for (const file of [`Text\n${header}\n---`, `---\n${header}\n`]) {
    assert.throws(() => readLesson(file, "x"), { name: "ScenarioError" });
  }
});

test("a choice goes into a copy of the scenario by its label, and is found there again", () => {
  const lesson = lessonWith();
  const paths = Object.keys(task.change);
  const changed = changeScenario(lesson, {
    ttl: "long",
    "healthCheck.attempts": 2,
    readiness: "true",
  });
  assert.deepEqual(changed, {
    ...lesson.scenario,
    ttl: "9s",
    healthCheck: { attempts: 2 },
    readiness: "true",
  });
  assert.deepEqual(
    paths.map((path) => currentChoice({ ...lesson, scenario: changed }, path)),
    ["long", "2", "true"],
  );
  assert.deepEqual(
    [...paths, "nodes"].map((path) => currentChoice(lesson, path)),
    ["3s", "", "", "2"],
  );
  assert.throws(
    () => changeScenario(lesson, { nodes: 1 }),
    /nodes cannot be changed in this lesson/,
  );
  assert.throws(() => changeScenario(lesson, { ttl: "9s" }), /ttl cannot be 9s/);
});

test("a lesson's text can link to another lesson, and nowhere else", () => {
  const spans = [
    { kind: "link", text: "a", href: "#lesson=late-write" },
    { kind: "text", text: " [b](other.html)" },
  ];
  assert.deepEqual(readText("[a](#lesson=late-write) [b](other.html)").before, [
    { kind: "paragraph", spans },
  ]);
});

test("a lesson's text has paragraphs, headings, commands, code and emphasis", () => {
  const text = readText("`a` and\n  **b**\n\nc.\n## Why \nd\n```sh\nx\n\n  y\n```\ne");
  const paragraph = (...spans: readonly object[]) => ({ kind: "paragraph", spans });
  const plain = (caption: string) => ({ kind: "text", text: caption });
  assert.deepEqual(text, {
    before: [
      paragraph({ kind: "code", text: "a" }, plain(" and "), { kind: "strong", text: "b" }),
      paragraph(plain("c.")),
    ],
    sections: [
      {
        title: "Why",
        blocks: [
          paragraph(plain("d")),
          { kind: "commands", text: "x\n\n  y" },
          paragraph(plain("e")),
        ],
      },
    ],
  });
});

test("a time is measured to an event after the question", () => {
  const events = buildTimeline(1, killed, 2, killed, 3, elected("b"), 7, killed);
  const [, stop = assert.fail()] = events;
  assert.deepEqual(
    ["killed", "exited"].map((kind) => timeUntil({ kind }, stop, events)),
    [5, undefined],
  );
});

test("a run answers with a time, a node or the first choice that holds, if it comes to the question", async () => {
  const run = runOf(leads("a"), 1000, killed, 2500, elected("b"), invoiceAdded);
  for (const [question, expected] of [
    [timed, 1500],
    [{ ...timed, stopAt: { kind: "exited" } }, undefined],
    [{ ...asking, click: { kind: "elected" } }, "b"],
    [{ ...asking, click: { kind: "killed" } }, "a"],
    [{ ...asking, click: { kind: "invoiceAdded" } }, undefined],
    [{ ...asking, click: { kind: "exited" } }, undefined],
    [{ ...asking, choose: ["killed", "exited", "paused"].map(never) }, "exited"],
    [{ ...asking, choose: ["killed", "elected"].map(never) }, undefined],
  ] as const) {
    const lesson = lessonWith({ question });
    assert.equal(await findAnswer(lesson.question, run, lesson.scenario), expected);
  }
});

test("a missed goal says what was measured", async () => {
  const overlap = {
    kind: "windowClosed",
    window: "overlap",
    nodes: [],
    durationMs: 40_000,
  } as const;
  const run = runOf(
    invoiceAdded,
    1000,
    invoiceFails,
    killed,
    killed,
    overlap,
    130_000,
    invoiceAdded,
  );
  const instant = ["0s", "0s"];
  const event = { kind: "killed" };
  const goals = [
    [{ window: "noInvoice", lasts: instant }, "down for 2 min 10 s"],
    [{ window: "overlap", lasts: instant }, "lasted 40.0 s"],
    [{ event, within: instant }, "took 1.0 s"],
    [{ event, times: 1 }, "2 times"],
    [{ never: event }, ""],
    [{ readyIn: [] }, "passes in SERVER_ACTIVE"],
  ] as const;
  const pass = [...goals.map(([goal]) => ({ says: "goal", when: [{ event }, goal] })), { event }];
  const lesson = lessonWith({ task: { ...task, pass } });
  assert.deepEqual(await judgeTask(lesson.task, run, lesson.scenario), [
    ...goals.map(([, problem]) => ({ expectation: "goal", problem })),
    { expectation: "killed" },
  ]);
});

test("a question offers the nodes, its claims, or times", () => {
  const promptFor = (question: object) => getPrompt(lessonWith({ question }));
  assert.deepEqual(promptFor(lessonHeader.question), { ask: "?", choices: ["lnd-1", "lnd-2"] });
  assert.deepEqual(promptFor({ ...asking, choose: ["a", "b"].map(never) }).choices, ["a", "b"]);
  const { choices, time } = promptFor({ ...timed, guesses: ["999ms", "1s", "1m"] });
  assert.deepEqual(time, { closeMs: 500, rangeMs: [1000, 2000] });
  assert.deepEqual([...choices, "a"].map(choiceLabel), [
    "Under a second",
    "About a second",
    "About 60 seconds",
    "a",
  ]);
});

test("a guess is right up to the end of the range, and a choice only when it is the answer", () => {
  const prompt = { ask: "", choices: [], time: { closeMs: 0, rangeMs: [1000, 2000] } };
  assert.deepEqual(
    [2000, 2001, 5000].map((guess) => isCorrectGuess(prompt, guess, 5049)),
    [true, false, true],
  );
  assert.deepEqual(
    [isCorrectGuess(prompt, 1500, undefined), isCorrectGuess(prompt, "1500", 1500)],
    [false, false],
  );
  const choice = { ask: "", choices: ["a", "b"] };
  assert.deepEqual(
    ["a", "b"].map((guess) => isCorrectGuess(choice, guess, "a")),
    [true, false],
  );
  assert.equal(isCorrectGuess(choice, 1, 2), false);
});

test("custom settings turn probes on, and follow the flags that a lesson has", () => {
  const lesson = lessonWith({ scenario: { ...scenario, lnd: { "*": ["--a"], "lnd-1": ["--b"] } } });
  const own = { conf: "healthcheck.leader.attempts=2", probe: "true" };
  const { lnd, probes } = applyCustomSettings(lesson.scenario, own);
  assert.deepEqual([probes, lnd], [true, { "*": ["--a", `--${own.conf}`], "lnd-1": ["--b"] }]);
});

/** A question after 10 s of a run with leases of 3 s. */
const pose = (topic: string, ...script: Script) =>
  buildQuestion(
    { topic, sentence: "" },
    {
      events: buildTimeline(leads("a"), waits("b"), ...script),
      nowMs: 700_000,
      stopMs: 10_000,
      ttlMs: 3000,
      safeguards: undefined,
    },
  );

test("a custom question is answered by the first matching event after its time", () => {
  const script: Script = [
    ...[invoiceAdded, 1000, invoiceFails, 10_000, invoiceAdded, elected("a"), 10_500, invoiceFails],
    ...[11_000, expires("a"), 12_000, elected("b"), 13_000, expires("b"), invoiceAdded],
    ...[14_000, { kind: "exited", node: "a", code: 1 } as const],
    { kind: "windowClosed", window: "overlap", nodes: [], durationMs: 1 },
  ];
  const topics = ["expiry", "election", "invoice", "one-leader", "who-leads", "who-exits", "x"];
  assert.deepEqual(
    topics.map((topic) => pose(topic, ...script)?.run.answer),
    [1000, 2000, 3000, 4000, "b", "a", undefined],
  );
  assert.deepEqual(pose("who-leads", ...script)?.prompt, {
    ask: "Which node becomes leader next?",
    choices: ["a", "b"],
  });
  assert.equal(pose("invoice", invoiceAdded, 11_000, invoiceFails), undefined);
});

test("the answer must come within ten minutes, and a guess within 20 % or one second", () => {
  const after = (ms: number) => pose("election", 10_000 + ms, elected("b"));
  assert.deepEqual(
    [100, 600_000, 600_001].map((ms) => after(ms)?.prompt.time),
    [{ closeMs: 1000 }, { closeMs: 120_000 }, undefined],
  );
  assert.deepEqual(
    [100, 10_000, 600_000].map((ms) => after(ms)?.run.nowMs),
    [16_000, 23_000, 700_000],
  );
  const { run } =
    pose("election", 11_000, elected("b"), 16_000, killed, 16_001, killed) ?? assert.fail();
  assert.deepEqual({ ...run.events.at(-1), seq: 1 }, buildEvent(killed, 16_000));
});

test("a question is added to a run's link and split off again, with at most 200 characters", () => {
  const question = { topic: "expiry", sentence: "a & b" };
  assert.deepEqual(readQuestionLink(`#${writeQuestionLink("seed=1", question)}`), {
    ...question,
    runLink: "seed=1",
  });
  assert.equal(writeQuestionLink("seed=1", { ...question, sentence: "" }), "seed=1&ask=expiry");
  assert.equal(readQuestionLink(`ask=x&say=a${"b".repeat(200)}`)?.sentence, `a${"b".repeat(199)}`);
  assert.equal(readQuestionLink("#seed=1&say=a"), undefined);
});
