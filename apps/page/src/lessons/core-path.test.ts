import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { profiles, recommendedProbe } from "@leaderlab/lnd-timing";
import { basicsSteps } from "../course/basics.ts";
import { coreQuestions } from "../course/curriculum.ts";
import { deploymentLimits } from "../course/deployment.ts";
import { changeScenario, type LessonScenario, readLesson } from "./lesson.ts";
import { compareWithSolution, readChoice } from "./lesson-choices.ts";

const folder = new URL("../../lessons/", import.meta.url);
const questions = coreQuestions.map((question) => {
  const file = readdirSync(folder).find((name) => name.endsWith(`-${question.lesson}.md`));
  const text = readFileSync(new URL(file ?? assert.fail(question.lesson), folder), "utf8");
  return { ...question, ...readLesson(text, question.lesson) };
});

test("the path shows the election, a standby, a probe and the database", () => {
  const shown = questions
    .flatMap(({ moments }) => moments)
    .flatMap(({ shows = {} }) => Object.entries(shows))
    .map(([part, state]) => `${part}: ${state}`);
  for (const idea of [
    "lnd-2.key: first",
    "lnd-2.wallet: waitingToStart",
    "lnd-2.probe: passes",
    "database: contested",
  ])
    assert.ok(shown.includes(idea), idea);
});

/** Returns the settings of a scenario's cluster, with their defaults. */
function describeCluster(scenario: LessonScenario) {
  const { nodes, ttl, database = "etcd", healthCheck } = scenario;
  const { watchdog = false, fence = false, handover = false } = scenario;
  return { nodes, ttl, check: healthCheck?.interval ?? "60s", database, watchdog, fence, handover };
}

test("each lesson starts from the cluster that the last one left, and the path ends with the recommended one", () => {
  const off = { watchdog: false, fence: false, handover: false };
  let cluster = { nodes: 3, ttl: "90s", check: "60s", database: "etcd", ...off };
  for (const lesson of questions) {
    // The lesson on Postgres plays a recording of two test nodes, after which the cluster moves.
    if (lesson.scenario.recording !== undefined) {
      cluster = { ...cluster, database: "postgres" };
      continue;
    }
    assert.deepEqual(describeCluster(lesson.scenario), cluster, lesson.lesson);
    cluster = describeCluster(changeScenario(lesson, lesson.task.solution));
  }
  const { ttlSeconds, checkSeconds } = profiles.withHandover;
  assert.deepEqual(cluster, {
    nodes: 3,
    ttl: `${ttlSeconds}s`,
    check: `${checkSeconds}s`,
    database: "postgres",
    watchdog: true,
    fence: true,
    handover: true,
  });
});

test("the path teaches the recommended probe", () => {
  const probes = questions.flatMap(
    (lesson) => changeScenario(lesson, lesson.task.solution).readiness ?? [],
  );
  assert.deepEqual(probes, [recommendedProbe.command]);
});

test("the path takes at most 15 minutes, with its fixes and its ending", () => {
  const texts = [
    ...basicsSteps.map(({ text }) => text),
    ...coreQuestions.map(({ why }) => why),
    ...deploymentLimits.flatMap(({ cause, effect }) => [cause, effect]),
    ...questions.flatMap(({ text, question, idea, task }) => [
      text.split(/^## (?!Why)/m)[0],
      question.ask,
      idea,
      task.ask,
      ...Object.values(task.change).flatMap((change) => [
        change.label,
        ...("choices" in change ? change.choices.map((choice) => readChoice(choice).says) : []),
      ]),
      task.result,
      task.cost,
    ]),
  ];
  const wordCount = texts.join(" ").split(/\s+/).length;
  const momentCount = questions.flatMap(({ moments }) => moments).length;
  const [secondsPerWord, secondsPerMoment, secondsPerGuess, secondsPerFix] = [60 / 150, 7, 20, 20];
  const seconds =
    wordCount * secondsPerWord +
    momentCount * secondsPerMoment +
    questions.length * (secondsPerGuess + secondsPerFix);
  assert.ok(seconds <= 15 * 60, `${seconds} s`);
});

test("no choice of a task gives itself away by naming the part that its lesson adds", () => {
  for (const { part, task } of questions) {
    const labels = Object.values(task.change).flatMap((change) =>
      "choices" in change ? change.choices.map((choice) => readChoice(choice).says) : [],
    );
    assert.doesNotMatch(labels.join("\n"), new RegExp(part, "i"));
  }
});

test("a task's headline credits its fix only if the reader chose that fix", () => {
  const partition = questions.find(({ lesson }) => lesson === "two-leaders") ?? assert.fail();
  const { solution } = partition.task;
  assert.equal(compareWithSolution(partition, { ttl: "45s", ...solution }), "exact");
  assert.equal(compareWithSolution(partition, { ttl: "180s", ...solution }), "more");
  assert.equal(compareWithSolution(partition, { ttl: "180s", watchdog: "keeps running" }), "other");
});
