import type { ScenarioRun } from "@leaderlab/experiments/memory";
import { analyzeIncident } from "../incident/analyze-incident.ts";
import { calculateBounds } from "../incident/calculate-bounds.ts";
import type { IncidentInput } from "../incident/incident-input.ts";
import { formatTrialFile, recordTrial, runTrial } from "../incident/run-trial.ts";
import { applyCustomSettings } from "../lessons/custom-settings.ts";
import { changeScenario } from "../lessons/lesson.ts";
import { findAnswer, isQuestionEvent } from "../simulation/find-answer.ts";
import { judgeTask } from "../simulation/judge-task.ts";
import type { RunHandle } from "../simulation/run-handle.ts";
import {
  findPassingStates,
  startLessonRun,
  startRun,
  usesUnknownProgram,
} from "../simulation/start-run.ts";
import { getSafeguards } from "../view/safeguards.ts";
import type { SimulationClient } from "./simulation-client.ts";
import { TimelineBatches } from "./timeline-batches.ts";
import type { RunUpdate, SimulationRequest, SimulationResponses } from "./worker-messages.ts";

/** The maximum virtual time of a lesson's run. */
const lessonLimitMs = 3_600_000;

const unknownProgramMessage =
  "This command calls a program that the page does not have. Use lncli or curl with grep, jq, sed, awk or test.";

/** The simulator behind the page. It handles one request at a time and keeps the latest run. */
export class Simulation {
  readonly #secondWorker: SimulationClient | undefined;
  #run: ScenarioRun | undefined;
  readonly #recordings = new Map<string, string>();
  #analysis: ReturnType<typeof analyzeIncident> | undefined;
  readonly #timeline = new TimelineBatches();
  /** How many events have been sent to the page. */
  #sentCount = 0;

  /** `secondWorker` shares the trials of an analysis. */
  constructor(secondWorker?: SimulationClient) {
    this.#secondWorker = secondWorker;
  }

  async handle(
    request: SimulationRequest,
  ): Promise<SimulationResponses[keyof SimulationResponses]> {
    switch (request.ask) {
      case "ping":
        return undefined;
      case "probe":
        return (await import("@leaderlab/check/shell")).runProbeIn(request.state, request.command);
      case "timeline":
        return this.#timeline.read(await request.file.text(), request.name);
      case "analyze":
        if (request.formValues !== undefined) await this.#startAnalysis(request.formValues);
        return (await this.#analysis?.next())?.value ?? { kind: "done" };
      case "bounds":
        return calculateBounds(request.formValues);
      case "trialTask":
        return runTrial(request.task);
      case "trial":
        return recordTrial(request.link);
      case "trialFile":
        return formatTrialFile(request.link);
      case "timelinePart":
        return this.#timeline.batchFrom(request.from);
      case "recording":
        this.#recordings.set(request.name, request.text);
        return undefined;
      case "run":
        this.#sentCount = 0;
        this.#run = await startRun(request.spec);
        return this.#runTo(this.#run, request.untilMs);
      case "extend":
        if (this.#run === undefined) throw new Error("there is no run to extend");
        return this.#runTo(this.#run, request.untilMs);
      case "lessonRun": {
        const { lesson, chosen, seed, custom } = request;
        const scenario = applyCustomSettings(changeScenario(lesson, chosen), custom);
        for (const probe of [scenario.readiness, scenario.liveness]) {
          if (probe !== undefined && (await usesUnknownProgram(probe)))
            throw new Error(unknownProgramMessage);
        }
        const run = await startLessonRun({ scenario, seed, steps: [] }, this.#recordings);
        await run.runToEnd(lessonLimitMs);
        return {
          ...this.#buildUpdate(run, 0),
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

  async #startAnalysis(formValues: IncidentInput): Promise<void> {
    await this.#analysis?.return();
    const worker = this.#secondWorker;
    // The worker loads while this one evaluates the probe. If it fails to, so does its first trial.
    worker?.request("ping", {}).catch(() => {});
    this.#analysis = analyzeIncident(
      formValues,
      worker && (async (task) => worker.request("trialTask", { task })),
    );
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
