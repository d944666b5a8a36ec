import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import type { ScenarioRun } from "@leaderlab/experiments/memory";
import { applyCustomSettings } from "../lessons/custom-settings.ts";
import { changeScenario } from "../lessons/lesson.ts";
import { findAnswer, isQuestionEvent } from "../simulation/find-answer.ts";
import { judgeTask } from "../simulation/judge-task.ts";
import type { RunHandle } from "../simulation/run-handle.ts";
import {
  findPassingStates,
  startLessonRun,
  startRun,
  validateProbe,
} from "../simulation/start-run.ts";
import { measureHarm } from "../view/harm.ts";
import { getSafeguards } from "../view/safeguards.ts";
import { FieldError, readForm } from "../your-cluster/read-form.ts";
import { recordRun } from "../your-cluster/record-run.ts";
import { RunLog } from "./run-log.ts";
import { TimelineBatches } from "./timeline-batches.ts";
import type { RunUpdate, SimulationRequest, SimulationResponses } from "./worker-messages.ts";

/** The maximum virtual time of a lesson's run. */
const lessonLimitMs = 3_600_000;

/** The simulator behind the page. It handles one request at a time and keeps the latest run. */
export class Simulation {
  #run: ScenarioRun | undefined;
  readonly #log = new RunLog();
  readonly #recordings = new Map<string, string>();
  readonly #timeline = new TimelineBatches();
  /** How many events have been sent to the page. */
  #sentCount = 0;

  async handle(
    request: SimulationRequest,
  ): Promise<SimulationResponses[keyof SimulationResponses]> {
    switch (request.ask) {
      case "ping":
        return undefined;
      case "probe":
        return (await import("@leaderlab/check-shell/judge-in")).runProbeIn(
          request.state,
          request.command,
        );
      case "timeline":
        return this.#timeline.read(
          legacyHookDecode(await request.file.arrayBuffer()),
          request.name,
        );
      case "reviewCluster":
        return readForm(request.form).catch((error) => {
          if (error instanceof FieldError) return error.refusal;
          throw error;
        });
      case "clusterRun":
        return recordRun(request.link);
      case "timelinePart":
        return this.#timeline.batchFrom(request.from);
      case "recording":
        this.#recordings.set(request.name, request.text);
        return undefined;
      case "run":
        this.#sentCount = 0;
        this.#run = await startRun(request.spec, this.#log.restart());
        return this.#runTo(this.#run, request.untilMs);
      case "log":
        return this.#log.tail(request.node, request.untilMs);
      case "extend":
        if (this.#run === undefined) throw new Error("there is no run to extend");
        return this.#runTo(this.#run, request.untilMs);
      case "lessonRun": {
        const { lesson, chosen, seed, custom } = request;
        const scenario = applyCustomSettings(changeScenario(lesson, chosen), custom);
        for (const probe of [scenario.readiness, scenario.liveness]) {
          if (probe !== undefined) await validateProbe(probe);
        }
        const run = await startLessonRun({ scenario, seed, steps: [] }, this.#recordings);
        await run.runToEnd(lessonLimitMs);
        return {
          ...this.#buildUpdate(run, 0),
          harm: measureHarm(run.events, run.nowMs, { isFenced: scenario.fence === true }),
          ...(run.trace && { trace: run.trace }),
          ...(!scenario.startsNodes && { etcdTrace: run.etcdTrace ?? [] }),
          ...(!scenario.recording && { safeguards: getSafeguards(scenario) }),
          stop: run.events.find((event) => isQuestionEvent(lesson.question, event)),
          answer: await findAnswer(lesson.question, run, scenario),
          pass: await judgeTask(lesson.task, run, scenario),
          probe:
            scenario.readiness === undefined
              ? undefined
              : {
                  command: scenario.readiness,
                  readyIn: await findPassingStates(scenario.readiness),
                },
        };
      }
    }
  }

  async #runTo(run: ScenarioRun, untilMs: number): Promise<RunUpdate> {
    await run.runTo(untilMs);
    const update = this.#buildUpdate(run, this.#sentCount);
    this.#sentCount = run.events.length;
    return update;
  }

  #buildUpdate({ events, nowMs, problems }: RunHandle, from: number): RunUpdate {
    return { events: events.slice(from), nowMs, problems };
  }
}
