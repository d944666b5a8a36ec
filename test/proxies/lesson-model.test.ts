import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { proposeFixes } from "@leaderlab/check-lint";
import { checkProxy } from "@leaderlab/check-proxy-runner";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { changeScenario, readLesson } from "../../apps/page/src/lessons/lesson.ts";
import { startRun } from "../../apps/page/src/simulation/start-run.ts";
import { needs, parts } from "../harness/required-part.ts";

/** The lesson's proxy is an HAProxy that checks only the HTTP status. */
const config = readFileSync(new URL("configurations/status-only.cfg", import.meta.url), "utf8");
const lessonFile = new URL("../../apps/page/lessons/25-proxy-lies.md", import.meta.url);

/** With this many requests, a few that go astray cannot move the share by the tolerance. */
const minRequests = 100;

/**
 * Measures the share of answered requests that a real HAProxy sends to followers when there are no faults.
 * A run has fewer requests on a busy machine, so this adds up as many runs as it needs.
 */
async function shareOfHaproxy(text: string): Promise<number> {
  const source = { file: "haproxy.cfg", text };
  let [requests, toFollowers] = [0, 0];
  for (let runs = 0; requests < minRequests; runs++) {
    assert.ok(runs < 20, `only ${requests} requests in ${runs} runs`);
    const [verdict] = await checkProxy({
      subject: "haproxy",
      proxy: { kind: "config", engine: "haproxy", source },
      clock: createRealClock(),
      random: createSystemRandom(),
      scenarios: ["steady"],
    });
    const measured = (name: string) =>
      verdict?.measures.find((one) => one.name === name)?.value ?? assert.fail(`no "${name}"`);
    requests += measured("requests") - measured("errors");
    toFollowers += measured("responses from a follower");
  }
  return toFollowers / requests;
}

/**
 * Measures the same share in the lesson's model, from the first election until that leader stops.
 */
async function shareOfModel(chosen: Readonly<Record<string, string | number>>): Promise<number> {
  const lesson = readLesson(readFileSync(lessonFile, "utf8"), "25-proxy-lies.md");
  const run = await startRun({ scenario: changeScenario(lesson, chosen), seed: 1, steps: [] });
  await run.runToEnd(3_600_000);
  const { events } = run;
  const from = events.findIndex(
    (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
  );
  const to = events.findIndex(({ kind }) => kind === "stopping");
  const sent = events.slice(from, to).flatMap((event) => {
    if (event.kind === "invoiceAdded") return [event.kind];
    // Without a healthy node the request is sent nowhere.
    return event.kind === "invoiceFailed" && event.target !== null ? [event.kind] : [];
  });
  assert.ok(sent.length > 10, `${sent.length} requests`);
  return sent.filter((kind) => kind === "invoiceFailed").length / sent.length;
}

test(
  "the lesson's model of a proxy sends as many requests to followers as a real HAProxy",
  needs(parts.haproxy),
  async () => {
    const lesson = readLesson(readFileSync(lessonFile, "utf8"), "25-proxy-lies.md");
    const [real, model] = [await shareOfHaproxy(config), await shareOfModel({})];
    assert.ok(Math.abs(real - model) < 0.1, `HAProxy ${real}, model ${model}`);
    assert.ok(real > 0.5);
    const fixed = await proposeFixes(
      { file: "haproxy.cfg", text: config },
      { contract: "serving" },
    );
    assert.equal(await shareOfHaproxy(fixed.text), 0);
    assert.equal(await shareOfModel(lesson.task.solution), 0);
  },
);
