import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { checkFile } from "@leaderlab/check-core";
import type { CheckReport, ScenarioVerdict } from "@leaderlab/check-model";
import { temporaryFolder } from "../../harness/temporary-folder.ts";
import type { Outcome } from "./recordings.ts";

/** How long the scenario "SIGSTOP" keeps the leader frozen. */
const freezeSeconds = 150;

/** Checks a manifest with all scenarios. */
export async function checkManifest(text: string): Promise<CheckReport> {
  using folder = temporaryFolder();
  const file = join(folder.path, "lnd.yaml");
  writeFileSync(file, text);
  // The recordings are of this version.
  return await checkFile(file, { kubernetes: "1.34" });
}

/** Reads from a report what a run on Kubernetes would show. */
export function predict(report: CheckReport): Outcome {
  const scenario = (name: string) =>
    report.scenarios.find((item) => item.scenario === name) ?? assert.fail(`no scenario ${name}`);
  const has = (id: string) => report.findings.some(({ rule }) => rule === id);
  const readiness = (state: string) =>
    report.tables.find(({ role }) => role === "readiness")?.rows.find((row) => row.state === state);
  const { durationMs = 0, overrunMs = 0 } = readiness("stopped-leader")?.runs[0] ?? {};
  const readyAsStandby = readiness("WAITING_TO_START")?.verdict === "yes";
  // The scenarios run with every program installed, so a missing one shows only as a finding.
  const failsLiveness = report.findings.some(
    ({ subject, message }) =>
      subject.endsWith("livenessProbe") && message.includes("fails even when lnd serves"),
  );
  const isUpdateStuck = !scenario("new version on Kubernetes").holds;
  return {
    createdPods: listPods(scenario("first start on Kubernetes")).length,
    readyAsLeader: readiness("SERVER_ACTIVE")?.verdict === "yes",
    readyAsStandby,
    standbyIsEndpoint: readyAsStandby || has("ROLLOUT006"),
    restartsStandby:
      failsLiveness ||
      scenario("long wait").demands.some(({ id }) => id === "no-needless-restarts"),
    update: isUpdateStuck ? "is stuck" : has("ROLLOUT003") ? "keeps the leader" : "finishes",
    get evictsStandby() {
      return scenario("drain of a standby's machine").holds;
    },
    evictsLeader: scenario("drain of the leader's machine").holds,
    get servesWhileTerminating() {
      return getsTrafficUntilExit(scenario("drain of the leader's machine"));
    },
    get drainOutageSeconds() {
      const { measures } = scenario("drain of the leader's machine");
      const outage = measures.find(({ name }) => name === "no node for clients");
      return (outage?.value ?? assert.fail("the drain has no measured outage")) / 1000;
    },
    attemptSeconds: (durationMs + overrunMs) / 1000,
    ...predictFreeze(scenario("SIGSTOP")),
  };
}

function listPods({ lanes }: ScenarioVerdict) {
  return lanes.flatMap(({ name, segments }) => {
    const traffic = lanes.find((lane) => lane.name === `${name} gets traffic`);
    return name.endsWith(" gets traffic") ? [] : [{ states: segments, traffic: traffic?.segments }];
  });
}

function getsTrafficUntilExit(drain: ScenarioVerdict): boolean {
  return listPods(drain).some(({ states: [serving], traffic: [ready] = [] }) => {
    const wasLeader = serving?.label === "SERVER_ACTIVE" && ready?.label === "ready";
    return wasLeader && ready.toMs >= serving.toMs;
  });
}

function predictFreeze(freeze: ScenarioVerdict): Outcome {
  for (const { states, traffic = [] } of listPods(freeze)) {
    const frozen = states.find(({ label }) => label === "stopped-leader");
    if (frozen === undefined) continue;
    const unready = traffic.find(({ label, toMs }) => label !== "ready" && toMs > frozen.fromMs);
    const seconds = Math.round(
      ((unready?.fromMs ?? Number.POSITIVE_INFINITY) - frozen.fromMs) / 1000,
    );
    return {
      restartsFrozenLeader: frozen.toMs - frozen.fromMs < (freezeSeconds - 1) * 1000,
      restartedAfterSeconds: (frozen.toMs - frozen.fromMs) / 1000,
      unreadyAfterSeconds: seconds < freezeSeconds ? seconds : null,
    };
  }
  return {};
}

/**
 * Returns whether a real and a predicted time agree. They may differ by the phase of the probe's
 * period, and the real one also includes the start of emulated processes.
 */
function isClose(real: number | null, predicted: number | null = null): boolean {
  if (real === null || real >= freezeSeconds) return predicted === null;
  return predicted !== null && real >= predicted - 10 && real <= predicted * 1.5 + 10;
}

/** Lists what a real run showed and the prediction does not. */
export function findDifferences(real: Outcome, predicted: Outcome): readonly string[] {
  const agrees = (key: keyof Outcome) =>
    key === "unreadyAfterSeconds" || key === "restartedAfterSeconds" || key === "drainOutageSeconds"
      ? isClose(real[key] ?? null, predicted[key])
      : real[key] === predicted[key];
  return (Object.keys(real) as (keyof Outcome)[])
    .filter((key) => !agrees(key))
    .map((key) => `${key} was ${real[key]}, and check predicts ${predicted[key]}`);
}
