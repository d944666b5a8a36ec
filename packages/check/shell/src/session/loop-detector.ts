/** A loop that sleeps is considered endless after this many identical iterations. */
const maxSleepingRounds = 3;
/** The same limit for a loop that does not sleep. It is higher, since scripts may repeat a call. */
const maxBusyRounds = 12;
/** After this many iterations with steadily changing counters, a loop is fast-forwarded. */
const minCountingRounds = 5;
/**
 * A loop with no limit ahead is skipped by 10, 100, … iterations. After this many skips it is
 * endless.
 */
const maxSkips = 4;
/** A loop that has slept this often without a recognisable pattern is considered endless too. */
const maxSleeps = 1000;

type Variables = ReadonlyMap<string, string>;

interface CallSite {
  readonly variables: Variables;
  readonly steps: ReadonlyMap<string, number>;
  readonly count: number;
  readonly skips: number;
  readonly visits: number;
  /** Number of visits with each set of variable values. */
  readonly seen: Map<string, number>;
}

export type LoopPrediction =
  | "undecided"
  | "endless"
  /** The next `rounds` iterations will each change the counters by `steps`, and can be skipped. */
  | { readonly rounds: number; readonly steps: ReadonlyMap<string, number> };

/**
 * Detects loops by comparing a script's variables each time it reaches the same command. A held
 * node never changes, so if the variables are equal or only count up, the next iterations are
 * predictable.
 */
export class LoopDetector {
  readonly #sites = new Map<unknown, CallSite>();
  /** The numbers in the script, at which a counting loop may behave differently. */
  readonly #limits: readonly number[];
  /** The variables of `for NAME in …` loops, each with whether its list was shortened. */
  readonly #forLoops: readonly (readonly [name: string, isNumericRange: boolean])[];
  #hasReadClock = false;
  #sleepCount = 0;

  constructor(text: string) {
    this.#limits = [0, ...(text.match(/\b\d{1,6}\b/g) ?? []).map(Number)];
    // These are the lists that adapt-script.ts shortens.
    const numericRangePattern = /(?:^|\s)(?:(?:\$\(|`)\s*seq |\{)/;
    const loops = [...text.matchAll(/\bfor\s+(\w+)\s+in\s([^;\n]*)/g)];
    this.#forLoops = loops.map(([, name = "", list = ""]) => [
      name,
      numericRangePattern.test(list),
    ]);
  }

  readClock(): void {
    this.#hasReadClock = true;
  }

  predict(key: unknown, variables: Variables, isSleep: boolean): LoopPrediction {
    const previous = this.#sites.get(key);
    const steps = stepsBetween(previous?.variables ?? variables, variables);
    const count = previous !== undefined && isEqual(previous.steps, steps) ? previous.count + 1 : 1;
    const { skips = 0, visits = 0, seen = new Map<string, number>() } = previous ?? {};
    const site = { variables, steps, count, skips, visits: visits + 1, seen };
    this.#sites.set(key, site);
    const readsClock = this.#hasReadClock;
    if (isSleep) {
      this.#hasReadClock = false;
      this.#sleepCount++;
    }
    // Count repeated states, because variables may also cycle, as through the frames of a spinner.
    // Other commands count repeats only since the last sleep: one that runs under `docker exec`
    // cannot see the loop's counter, so the loop would wrongly look endless.
    const state = JSON.stringify([isSleep ? 0 : this.#sleepCount, ...variables]);
    const repeatCount = (seen.get(state) ?? 0) + 1;
    seen.set(state, repeatCount);
    if (!readsClock && repeatCount >= (isSleep ? maxSleepingRounds : maxBusyRounds))
      return "endless";
    if (!isSleep) return "undecided";
    if (visits > maxSleeps) return "endless";
    // A `for` loop sets its own variable, so it cannot be fast-forwarded.
    const advancedLoops = this.#forLoops.filter(
      ([name]) => variables.get(name) !== previous?.variables.get(name),
    );
    if (advancedLoops.length > 0) {
      const [name] = advancedLoops.find(([, isNumericRange]) => isNumericRange) ?? [];
      return name === undefined || previous === undefined
        ? "undecided"
        : omittedRounds(name, previous, steps);
    }
    if (count < minCountingRounds) return "undecided";
    const rounds = this.#roundsLeft(steps, variables);
    if (rounds !== undefined) return rounds > 0 ? { rounds, steps } : "undecided";
    if (skips >= maxSkips) return "endless";
    this.#sites.set(key, { ...site, count: 0, skips: skips + 1 });
    return { rounds: 10 ** (skips + 1), steps };
  }

  /** Returns how many iterations can be skipped before a counter nears a limit, if one lies ahead. */
  #roundsLeft(steps: ReadonlyMap<string, number>, variables: Variables): number | undefined {
    const limits = [...this.#limits, ...[...variables.values()].map(Number)];
    const distances = [...steps].flatMap(([name, step]) =>
      limits
        .map((limit) => (limit - Number(variables.get(name))) / step)
        .filter((rounds) => rounds > 0),
    );
    return distances.length === 0 ? undefined : Math.floor(Math.min(...distances)) - 2;
  }
}

/** Returns the iterations omitted from a shortened list, if the loop variable just jumped over them. */
function omittedRounds(
  name: string,
  previous: CallSite,
  current: ReadonlyMap<string, number>,
): LoopPrediction {
  const rounds = Number(current.get(name)) / Number(previous.steps.get(name)) - 1;
  if (previous.count < minCountingRounds || !(rounds > 0)) return "undecided";
  const steps = [...current].filter(([other, step]) => previous.steps.get(other) === step);
  return { rounds, steps: new Map(steps) };
}

/** Returns how each numeric variable changed. Other values rarely affect control flow. */
function stepsBetween(previous: Variables, current: Variables): ReadonlyMap<string, number> {
  return new Map(
    [...current].flatMap(([name, value]) => {
      const previousValue = previous.get(name) || "?";
      const step = Number(value) - Number(previousValue);
      return previousValue === value || Number.isNaN(step) ? [] : [[name, step] as const];
    }),
  );
}

const isEqual = (previous: ReadonlyMap<string, number>, current: ReadonlyMap<string, number>) =>
  previous.size === current.size &&
  [...current].every(([name, step]) => previous.get(name) === step);
