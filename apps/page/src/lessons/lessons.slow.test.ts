import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { judgeFile } from "@leaderlab/check-lint";
import { parseDuration } from "@leaderlab/clock";
import { corePath, mergedLessons } from "../course/curriculum.ts";
import { findAnswer, isQuestionEvent, timeUntil } from "../simulation/find-answer.ts";
import { judgeTask } from "../simulation/judge-task.ts";
import { judgeRun, startLessonRun } from "../simulation/start-run.ts";
import { formatDuration } from "../view/format-time.ts";
import { changeScenario, type LessonScenario, readLesson } from "./lesson.ts";
import { currentChoice, readChoice } from "./lesson-choices.ts";
import { explainRun } from "./moments.ts";
import { getPrompt, isCorrectGuess } from "./prompt.ts";

const folder = fileURLToPath(new URL("../../lessons/", import.meta.url));
/** More virtual time than any lesson takes. */
const limitMs = 3_600_000;

const files = readdirSync(folder).map(
  (name) => [name, readFileSync(`${folder}${name}`, "utf8")] as const,
);
const recordings = new Map(files.filter(([name]) => name.endsWith(".jsonl")));

async function run(scenario: LessonScenario, seed: number) {
  const played = await startLessonRun({ scenario, seed, steps: [] }, recordings);
  await played.runToEnd(limitMs);
  assert.deepEqual(played.problems, []);
  return played;
}

/** Returns `check`'s errors and warnings for an lnd.conf with a scenario's timings. */
async function rulesAgainst({ ttl, healthCheck = {} }: LessonScenario) {
  const checks = Object.entries(healthCheck).map(
    ([field, value]) => `healthcheck.leader.${field}=${value}`,
  );
  const seconds = (parseDuration(ttl) ?? 0) / 1000;
  const election = ["cluster.enable-leader-election=1", "cluster.id=lnd-1"];
  const text = [...election, `cluster.leader-session-ttl=${seconds}`, ...checks, ""].join("\n");
  const { findings } = await judgeFile({ file: "lnd.conf", text }, { contract: "serving" });
  return findings
    .filter(({ severity }) => severity !== "note")
    .map(({ rule, message }) => `${rule}: ${message}`);
}

for (const [file, text] of files.filter(([name]) => name.endsWith(".md"))) {
  test(`${file}: its question has one answer, its task fails at first and can be solved`, async () => {
    const lesson = readLesson(text, file);
    const { scenario, question, task } = lesson;
    const played = await run(scenario, lesson.seed);
    const failures = async (expectations: typeof scenario.expect) =>
      (await judgeRun(expectations, played, scenario)).filter(
        ({ problem }) => problem !== undefined,
      );
    assert.deepEqual(await failures(scenario.expect), []);

    const stop = played.events.find((event) => isQuestionEvent(question, event));
    assert.ok(stop !== undefined, "the run comes to the question");
    if ("mark" in question) {
      const ms = timeUntil(question.mark, stop, played.events);
      const [least = 0, most = 0] = question.answer.map((text) => parseDuration(text) ?? 0);
      assert.ok(ms !== undefined && ms >= least && ms <= most, `it took ${ms} ms`);
      const prompt = getPrompt(lesson);
      assert.equal(prompt.choices.filter((guess) => isCorrectGuess(prompt, guess, ms)).length, 1);
    } else if ("choose" in question) {
      const right: string[] = [];
      for (const { says, when } of question.choose) {
        if ((await failures(when)).length === 0) right.push(says);
      }
      assert.deepEqual(right, [await findAnswer(question, played, scenario)]);
    } else assert.match(String(await findAnswer(question, played, scenario)), /^lnd-\d$/);

    const { moments, sum, verdictMs } = explainRun(lesson, played.events, stop.atMs);
    const times = moments.map(({ atMs }) => atMs);
    assert.ok(times.length >= 2 && times.every((ms) => ms <= played.nowMs), `moments at ${times}`);
    assert.deepEqual(
      times,
      times.toSorted((a, b) => a - b),
    );
    assert.ok(verdictMs >= stop.atMs, "the verdict is about a moment after the question");
    if (sum !== undefined && "mark" in question) {
      const answer = formatDuration(Number(await findAnswer(question, played, scenario)));
      assert.ok(sum.endsWith(`= ${answer}`), `${sum} adds up to the answer, ${answer}`);
    }
    if ("choose" in question) {
      const withNumber = question.choose.filter(({ says }) => /(?<!-)\b\d/.test(says));
      const answer = await findAnswer(question, played, scenario);
      assert.notDeepEqual(
        withNumber.map(({ says }) => says),
        [answer],
        "only the answer has a number",
      );
    }
    for (const path of Object.keys(task.change)) {
      assert.notEqual(currentChoice(lesson, path), "", `${path} has one of its choices`);
    }
    const missed = async (of: typeof played, by: LessonScenario) =>
      (await judgeTask(task, of, by)).filter(({ problem }) => problem !== undefined);
    assert.notDeepEqual(await missed(played, scenario), [], "the task is not solved yet");
    const changed = changeScenario(lesson, task.solution);
    const repaired = await run(changed, lesson.seed);
    assert.deepEqual(await missed(repaired, changed), []);
    const lastInvoice = repaired.events.findLast(({ kind }) => kind.startsWith("invoice"));
    assert.notEqual(
      lastInvoice?.kind,
      "invoiceFailed",
      "the repaired run ends with a cluster that serves",
    );
    const isAboutTimes = Object.keys(task.solution).some((path) => /^(ttl|healthCheck)/.test(path));
    // The core path's cluster is unsafe until its last lesson, which core-path.test.ts checks.
    if (isAboutTimes && !corePath.includes(lesson.lesson))
      assert.deepEqual(await rulesAgainst(changed), []);
  });
}

/** Runs a lesson with each combination of its choices of lease and leader check, and no safeguard. */
async function runWithEveryTiming(file: string) {
  const lesson = readLesson(readFileSync(`${folder}${file}`, "utf8"), file);
  const listChoices = (path: string) => {
    const change = lesson.task.change[path];
    if (change === undefined || !("choices" in change)) return [{}];
    return change.choices.map((choice) => ({ [path]: readChoice(choice).says }));
  };
  const results = [];
  for (const ttl of listChoices("ttl")) {
    for (const interval of listChoices("healthCheck.interval")) {
      const chosen = { ...ttl, ...interval };
      const scenario = changeScenario(lesson, chosen);
      const played = await run(scenario, lesson.seed);
      const goals = await judgeTask(lesson.task, played, scenario);
      results.push({ name: `${file} with ${Object.values(chosen)}`, events: played.events, goals });
    }
  }
  assert.ok(results.length > 1);
  return results;
}

test("no choice of timings solves a partition, which takes the watchdog", async () => {
  for (const file of ["02-two-leaders.md", "11-its-etcd-answers.md"]) {
    for (const { name, goals } of await runWithEveryTiming(file))
      assert.ok(
        goals.some(({ problem }) => problem !== undefined),
        name,
      );
  }
});

test("frozen: no choice of timings saves the channel", async () => {
  for (const { name, events } of await runWithEveryTiming("03-frozen.md")) {
    const kinds: string[] = events.map(({ kind }) => kind);
    // The drawing recognizes the late write by these events.
    for (const kind of ["deposedWrite", "channelClosed"])
      assert.ok(kinds.includes(kind), `${kind} in ${name}`);
  }
});

test("the core path, merged lessons and links name only lessons that exist", () => {
  const names = files
    .filter(([name]) => name.endsWith(".md"))
    .map(([name, text]) => readLesson(text, name).lesson);
  const linked = files.flatMap(([, text]) => text.match(/(?<=#lesson=)[\w-]+/g) ?? []);
  for (const name of [...corePath.slice(1), ...mergedLessons.values(), ...linked]) {
    assert.ok(names.includes(name), name);
  }
});

test("an invalid lesson reports where the error is", () => {
  const text = readFileSync(`${folder}02-two-leaders.md`, "utf8");
  const wrong = text.replace("ttl: 45s", "ttl: soon");
  assert.throws(
    () => readLesson(wrong, "mine.md"),
    /^ScenarioError: mine\.md:9:8: scenario\.ttl: /,
  );
  assert.throws(() => readLesson("# Only text", "mine.md"), /mine\.md:1:1/);
  assert.deepEqual(readLesson(text.replaceAll("\n", "\r\n"), "x"), readLesson(text, "x"));
});

test("a moment can only show known parts, each in a state of one word", () => {
  const text = readFileSync(`${folder}02-two-leaders.md`, "utf8");
  const withShows = (shows: string) => () =>
    readLesson(text.replace(/shows: .*/, `shows: ${shows}`), "mine.md");
  assert.deepEqual(withShows("{ worker-1.token: stale }")().moments[0]?.shows, {
    "worker-1.token": "stale",
  });
  assert.throws(withShows("{ lnd-1.sesion: dead }"), /sesion.*PART is one of key, lease, session/);
  assert.throws(withShows("{ lnd-1: shutting down }"), /must be one word/);
});
