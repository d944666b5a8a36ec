import { formatSeconds } from "@leaderlab/clock";
import { isWorkSignal, sortEvents } from "../model/copy-event.ts";
import { RaceError } from "../model/race-error.ts";
import { getServerNames } from "../model/server-names.ts";
import { findBlindSpots, type Recording } from "./blind-spots.ts";
import { describeMoment } from "./describe-violation.ts";
import { countHandovers } from "./fault-effect.ts";
import { classifyFindings, type Tolerances } from "./violations.ts";

/** The recording of a race whose faults a test injects by hand. */
export interface ManualRace extends Recording, Tolerances {
  readonly nowMs: number;
  /** The marker that starts work, for error messages. */
  readonly begins: string | RegExp;
  readonly copies: readonly {
    readonly name: string;
    readonly isRunning: boolean;
    /** Whether its link has ever carried traffic. */
    readonly usedLink: boolean;
    readonly droppedLines: number;
  }[];
}

/** Returns a summary of what was exercised. Throws a RaceError if two copies worked at once, or evidence is missing. */
export function assertNeverTwo(race: ManualRace): string {
  const { nowMs, copies, backend } = race;
  const { server, address } = getServerNames(backend);
  const events = sortEvents(race.events);
  const { violations, accepted } = classifyFindings(events, nowMs, {
    ...race,
    longestGapMs: Number.POSITIVE_INFINITY,
  });
  if (violations.length > 0) {
    const lines = violations.map(
      (violation) =>
        `${describeMoment(violation)} for ${formatSeconds(violation.toMs - violation.fromMs, 2)}, from ${formatSeconds(violation.fromMs, 1)} on`,
    );
    throw new RaceError(lines.join("\n"));
  }
  const workers = new Set(events.filter(isWorkSignal).map(({ copy }) => copy));
  const partitioned = events.filter(({ kind }) => kind === "isolated").map(({ copy }) => copy);
  const contenders = copies.filter(
    ({ name, isRunning, usedLink }) => isRunning || usedLink || workers.has(name),
  );
  const shouldHaveUsedLink = (name: string) => backend !== undefined && workers.has(name);
  const missing = [
    workers.size === 0 &&
      `no copy has ever worked: none printed ${race.begins}. Pass the markers that the program prints.`,
    contenders.length < 2 &&
      "fewer than two copies took part. Run another one, and check that it stays up.",
    ...copies.flatMap(({ name, usedLink, droppedLines }) => [
      droppedLines > 0 &&
        `${name} printed so much that its first ${droppedLines} lines were dropped. Make it log less.`,
      partitioned.includes(name) &&
        !usedLink &&
        `${name} never used its link to ${server}, so cutting it had no effect. It must connect to ${address}.`,
      shouldHaveUsedLink(name) &&
        !partitioned.includes(name) &&
        !usedLink &&
        `${name} worked without ever using its link to ${server}. It must connect to ${address}.`,
    ]),
    ...accepted
      .filter(({ toMs }) => toMs >= nowMs)
      .map(
        ({ copies: [copy] }) =>
          `${copy} has lost its lock and is still working, but has time left to stop. Wait until it stops.`,
      ),
    ...findBlindSpots(race, nowMs),
  ].filter((reason) => typeof reason === "string");
  if (missing.length > 0)
    throw new RaceError(missing.map((reason) => `inconclusive: ${reason}`).join("\n"));
  return `copies: ${contenders.length}, partitions: ${partitioned.length}, handovers: ${countHandovers(events)}`;
}
