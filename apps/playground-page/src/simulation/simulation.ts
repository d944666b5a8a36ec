import type { ScenarioRun } from "@leaderlab/cluster/memory";
import { findAnswer, isStop } from "../lessons/find-answer.ts";
import { judgeTask } from "../lessons/judge-task.ts";
import { changeScenario } from "../lessons/lesson.ts";
import { withOwnSettings } from "../lessons/own-settings.ts";
import { studyNight } from "../night/study-night.ts";
import type { PlayedRun } from "./played-run.ts";
import { isUnknown, startLessonRun, startRun, statesOf } from "./start-run.ts";
import { TimelineParts } from "./timeline-parts.ts";
import type { PlayedPart, SimulationAnswers, SimulationRequest } from "./worker-messages.ts";

/** The longest virtual time that a lesson may take. */
const lessonLimitMs = 3_600_000;

const unknownProbe =
  "This command calls a program that the page does not have. Use lncli or curl with grep, jq, sed, awk or test.";

/** The simulation behind the page: it answers questions one after the other, and keeps the last run. */
export class Simulation {
  #run: ScenarioRun | undefined;
  readonly #recordings = new Map<string, string>();
  #study: ReturnType<typeof studyNight> | undefined;
  readonly #timeline = new TimelineParts();
  /** How many events the page already has. */
  #sentCount = 0;

  async answer(request: SimulationRequest): Promise<SimulationAnswers[keyof SimulationAnswers]> {
    switch (request.ask) {
      case "ping":
        return undefined;
      case "timeline":
        return this.#timeline.read(await request.file.text(), request.name);
      case "night":
        if (request.night !== undefined) this.#study = studyNight(request.night);
        return (await this.#study?.next())?.value ?? { kind: "done" };
      case "timelinePart":
        return this.#timeline.partFrom(request.from);
      case "recording":
        this.#recordings.set(request.name, request.text);
        return undefined;
      case "run":
        this.#sentCount = 0;
        this.#run = await startRun(request.spec);
        return this.#playTo(this.#run, request.untilMs);
      case "extend":
        if (this.#run === undefined) throw new Error("there is no run to go on with");
        return this.#playTo(this.#run, request.untilMs);
      case "lessonRun": {
        const { lesson, chosen, seed, own } = request;
        const scenario = withOwnSettings(changeScenario(lesson, chosen), own);
        for (const probe of [scenario.readiness, scenario.liveness]) {
          if (probe !== undefined && (await isUnknown(probe))) throw new Error(unknownProbe);
        }
        const run = await startLessonRun({ scenario, seed, steps: [] }, this.#recordings);
        await run.runToEnd(lessonLimitMs);
        return {
          ...this.#partOf(run, 0),
          stop: run.events.find((event) => isStop(lesson.question, event)),
          answer: await findAnswer(lesson.question, run, scenario),
          pass: await judgeTask(lesson.task, run, scenario),
          probe:
            scenario.readiness === undefined
              ? undefined
              : { command: scenario.readiness, readyIn: await statesOf(scenario.readiness) },
        };
      }
    }
  }

  async #playTo(run: ScenarioRun, untilMs: number): Promise<PlayedPart> {
    await run.runTo(untilMs);
    const part = this.#partOf(run, this.#sentCount);
    this.#sentCount = run.events.length;
    return part;
  }

  #partOf({ events, nowMs, problems }: PlayedRun, from: number): PlayedPart {
    return { events: events.slice(from), nowMs, problems };
  }
}
