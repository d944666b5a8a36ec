import { TimelineParts } from "../src/simulation/timeline-parts.ts";
import type { RunSource } from "./free-run.ts";
import type { Player } from "./player.ts";
import type { SimulationClient } from "./simulation-client.ts";

/** A recording: a timeline's file. */
export class FileRun implements RunSource {
  readonly name: string;
  readonly canAct = false;
  readonly earlier = [];
  problem = "";
  ttlMs = 60_000;
  readonly #player: Player;

  constructor(player: Player, name: string) {
    this.#player = player;
    this.name = name;
  }

  /**
   * Shows the whole recording. The simulation's thread reads it, if there is one, and hands it over part by part, so
   * that the page stays smooth. Rejects with an Error that says what is wrong with it.
   */
  async open(file: Blob, simulation: SimulationClient | undefined): Promise<void> {
    const { name } = this;
    const parts = new TimelineParts();
    const timeline = await (simulation?.ask("timeline", { file, name }) ??
      parts.read(await file.text(), name));
    this.ttlMs = timeline.ttlMs ?? this.ttlMs;
    this.#player.load([], timeline.endMs, 0);
    this.#player.setPlaying(false);
    for (let from = 0; from < timeline.count; ) {
      const part = await (simulation?.ask("timelinePart", { from }) ?? parts.partFrom(from));
      from += part.length;
      this.#player.append(part);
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

  keepAhead(): void {}
}

/** Opens the files that are dropped on the page. */
export function takeFiles(onFile: (file: File) => void): void {
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    const file = event.dataTransfer?.files[0];
    if (file !== undefined) onFile(file);
  });
}
