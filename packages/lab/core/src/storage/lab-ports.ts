import type { Random } from "@leaderlab/clock";
import { findFreePort, type PortClaims, tryListen } from "@leaderlab/rpc/ports";
import { LabFolderError } from "../folder/lab-paths.ts";
import type { Spelling } from "../messages/lab-message.ts";
import type { LabOptions } from "../options/lab-options.ts";
import { isPortKey } from "../options/own-ports.ts";

/** Ports that a lab needs, and that move together. */
export interface PortRange {
  /** The key under which the first port is stored. */
  readonly name: string;
  /** The option that sets the first port. */
  readonly option: keyof LabOptions;
  /** The node that the option gives this one port to by name, if it does. */
  readonly node?: string;
  /** The option's value or default. */
  readonly first: number;
  /** The distance of each port from `first`. */
  readonly offsets: readonly number[];
  readonly host: string;
}

/** The inputs of `choosePorts`. */
export interface PortChoiceOptions {
  /** Whether the user has chosen this port. */
  readonly isGiven: (range: PortRange) => boolean;
  /** The ports of the lab's last start. */
  readonly stored: Readonly<Record<string, number>>;
  readonly random: Pick<Random, "nextFloat">;
  /** Receives a claim on each chosen port. */
  readonly claims: PortClaims;
}

/**
 * Chooses the first port of each range. A port in an option wins, then the stored port, then the
 * default. A free port replaces one that is in use only if it is a mere default, or if the option
 * is 0. Otherwise this rejects with a LabFolderError that lists every port in use.
 */
export async function choosePorts(
  ranges: readonly PortRange[],
  { isGiven, stored, random, claims }: PortChoiceOptions,
): Promise<Readonly<Record<string, number>>> {
  // A node's own port ends when its option is set again without it.
  const chosen = Object.fromEntries(Object.entries(stored).filter(([name]) => !isPortKey(name)));
  const taken = new Set<number>();
  const problems: ((spell: Spelling) => string)[] = [];
  for (const range of ranges) {
    const { name, option, offsets } = range;
    const count = Math.max(0, ...offsets) + 1;
    const isExplicit = isGiven(range) && range.first !== 0;
    const mayMove = isGiven(range) ? !isExplicit : stored[name] === undefined;
    const wanted = isExplicit ? range.first : (stored[name] ?? range.first);
    const problem =
      wanted === 0 ? undefined : await findProblem({ ...range, first: wanted }, taken);
    // A port that has to stay is used even without a claim, since any UDP server looks like a claim.
    const ports = offsets.map((offset) => wanted + offset);
    const isFree = wanted !== 0 && problem === undefined && (await claims.claimAll(ports));
    const moves = wanted === 0 || (!isFree && mayMove);
    const first = moves
      ? await findFreePort({ hosts: [range.host], count, excluded: taken, random, claims })
      : wanted;
    if (problem !== undefined && !moves) problems.push((spell) => `${problem} (${spell(option)})`);
    chosen[name] = first;
    for (const offset of offsets) taken.add(first + offset);
  }
  if (problems.length === 0) return chosen;
  throw new LabFolderError(
    (spell) =>
      `${problems.map((describe) => describe(spell)).join(", ")}. Stop the other program, or choose another port (0 picks a free port).`,
  );
}

async function findProblem(
  { first, offsets, host }: PortRange,
  taken: ReadonlySet<number>,
): Promise<string | undefined> {
  for (const port of offsets.map((offset) => first + offset)) {
    const code = taken.has(port) ? "EADDRINUSE" : await tryListen(port, host);
    if (code === "EADDRINUSE") return `port ${port} is in use`;
    if (code !== undefined) return `port ${port} is not available: ${code}`;
  }
  return undefined;
}
