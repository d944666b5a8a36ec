import type { ComparisonReport } from "@leaderlab/experiments/comparison";
import { RaceCast } from "../../src/scene/race-cast.ts";
import type { RaceReport } from "../../src/scene/race-report.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { defaultTtlMs, TimelineBatches } from "../../src/worker/timeline-batches.ts";
import { Player } from "../player/player.ts";
import type { RunSource } from "./run-source.ts";

/** A run loaded from a file. */
export interface Recording extends RunSource {
  /** Set if the file is the recording of a race. */
  readonly race?: RaceReport | undefined;
  /** Set if the file is the report of `scenario run --compare`. */
  readonly comparison?: ComparisonReport | undefined;
}

/**
 * Loads a file, or the one of this name next to the page. If there is a worker, it parses the file and
 * sends the events in batches, so that the page stays responsive. An invalid file sets `problem`.
 */
export async function loadRecording(
  source: File | string,
  simulation: SimulationClient | undefined,
  signal: AbortSignal,
): Promise<Recording> {
  let name = typeof source === "string" ? source : source.name;
  const player = new Player();
  try {
    const file = typeof source === "string" ? await download(source, signal) : source;
    name = file.name;
    const batches = new TimelineBatches();
    const summary = await (simulation?.request("timeline", { file, name }) ??
      batches.read(await file.text(), name));
    const { race, comparison, ttlMs, nowMs, presentMs, omitted } = summary;
    player.open({ ...summary, events: [] }, 0);
    for (let from = 0; from < summary.count;) {
      signal.throwIfAborted();
      const batch = await (simulation?.request("timelinePart", { from }) ??
        batches.batchFrom(from));
      from += batch.length;
      player.extend(batch, nowMs);
      player.movePresent(Math.min(presentMs, batch.at(-1)?.atMs ?? 0));
    }
    player.movePresent(presentMs);
    player.seek(summary.cursorMs);
    player.recordedMs = presentMs;
    if (race !== undefined) {
      player.setCast(new RaceCast(race));
      player.anchorAt(0);
      player.setSpeed(1);
    }
    const problem =
      omitted.length > 0 ? `This recording is incomplete. It lacks ${omitted.join("; ")}.` : "";
    return { name, player, race, comparison, ttlMs, problem };
  } catch (error) {
    return { name, player, ttlMs: defaultTtlMs, problem: (error as Error).message };
  }
}

async function download(name: string, signal: AbortSignal): Promise<File> {
  const response = await fetch(name, { signal });
  // `leaderlab replay` serves every file under one path, and names it in a header.
  const ownName = decodeURIComponent(response.headers.get("Leaderlab-File-Name") ?? name);
  if (response.ok) return new File([await response.blob()], ownName);
  throw new Error(`${name} could not be loaded (HTTP ${response.status}). Check the link.`);
}
