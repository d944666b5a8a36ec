import type { ComparisonReport } from "@leaderlab/cluster/comparison";
import { realRuns, reportFileName } from "../../src/course/real-runs.ts";
import type { RaceReport } from "../../src/scene/race-report.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { Screen } from "../screens/screen.ts";
import { ComparisonReplay } from "./comparison-replay.ts";
import { FileRun } from "./file-run.ts";
import { RaceReplay } from "./race-replay.ts";
import { RunScreen } from "./run-screen.ts";

/** The screen for a recording, given as a file or as the name of one next to the page. */
export class FileScreen implements Screen {
  readonly open: Screen["open"];
  readonly #run: FileRun;
  /** A race and a comparison get their own presentations, once the file has been read. */
  #content: Pick<Screen, "name" | "layout" | "draw">;

  constructor(view: PlayerView, file: File | string, simulation: SimulationClient | undefined) {
    const isName = typeof file === "string";
    const run = new FileRun(view.player, isName ? file : file.name);
    const lesson = realRuns.find((realRun) => reportFileName(realRun) === file)?.lesson;
    this.#run = run;
    this.open = async (signal) => {
      try {
        await run.open(isName ? await (await fetch(file, { signal })).blob() : file, simulation);
        if (run.comparison !== undefined)
          this.#content = new ComparisonReplay(view, run.comparison, lesson);
        else if (run.race === undefined) view.zoom.showAll();
        else this.#content = new RaceReplay(view, run.race);
      } catch (error) {
        run.problem = (error as Error).message;
      }
    };
    this.#content = new RunScreen(view, run, this.open);
  }

  get name(): string {
    return this.#content.name;
  }

  get layout(): string {
    return this.#content.layout;
  }

  get race(): RaceReport | undefined {
    return this.#run.race;
  }

  get comparison(): ComparisonReport | undefined {
    return this.#run.comparison;
  }

  draw(): void {
    this.#content.draw();
  }
}
