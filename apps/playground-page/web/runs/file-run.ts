import type { ComparisonReport } from "@leaderlab/cluster/comparison";
import type { RaceReport } from "../../src/scene/race-report.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { TimelineBatches } from "../../src/worker/timeline-batches.ts";
import type { Player } from "../player/player.ts";
import type { RunSource } from "./simulated-run.ts";

/** A run loaded from a timeline file. */
export class FileRun implements RunSource {
  readonly name: string;
  readonly canAct = false;
  readonly earlier = [];
  problem = "";
  ttlMs = 60_000;
  /** Set if the file is the recording of a race. */
  race: RaceReport | undefined;
  /** Set if the file is the report of `scenario run --compare`. */
  comparison: ComparisonReport | undefined;
  readonly #player: Player;

  constructor(player: Player, name: string) {
    this.#player = player;
    this.name = name;
  }

  /**
   * Loads the whole recording. If there is a worker, it parses the file and sends the events in
   * batches, so that the page stays responsive. Rejects if the file is invalid.
   */
  async open(file: Blob, simulation: SimulationClient | undefined): Promise<void> {
    const { name } = this;
    const batches = new TimelineBatches();
    const timeline = await (simulation?.request("timeline", { file, name }) ??
      batches.read(await file.text(), name));
    this.race = timeline.race;
    this.comparison = timeline.comparison;
    this.ttlMs = timeline.ttlMs ?? this.ttlMs;
    this.#player.load([], timeline.endMs, 0);
    this.#player.setPlaying(false);
    for (let from = 0; from < timeline.count; ) {
      const batch = await (simulation?.request("timelinePart", { from }) ??
        batches.batchFrom(from));
      from += batch.length;
      this.#player.append(batch);
    }
    this.#player.reveal();
  }

  async act(): Promise<void> {}

  commandsFor(): readonly [] {
    return [];
  }

  drawControls(): readonly [] {
    return [];
  }

  prefetch(): void {}
}

/** Calls `onFile` with each file dropped on the page. */
export function onFileDrop(onFile: (file: File) => void): void {
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    const file = event.dataTransfer?.files[0];
    if (file !== undefined) onFile(file);
  });
}
