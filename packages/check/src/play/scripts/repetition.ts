/** After this many equal rounds a script that sleeps between them waits for a change. */
const sleepingRounds = 3;
/** The same for one that does not sleep; it may call a program some times in a row. */
const busyRounds = 12;
/** After this many rounds in which numbers grow evenly, or only time passes, what follows is clear until a limit. */
const countingRounds = 5;
/** Without a limit in sight each leap is ten times as far as the last one; after these the script waits forever. */
const maxLeaps = 4;
/** A script that has slept this often in one place, and is still not understood, waits forever too. */
const maxSleeps = 1000;

/** The variables of a shell. */
type Variables = ReadonlyMap<string, string>;

/** What is known of a place that a script comes to again and again. */
interface Place {
  readonly variables: Variables;
  /** How numbers have changed since the last time, by their names. */
  readonly steps: ReadonlyMap<string, number>;
  /** How often in a row they have changed like that. */
  readonly count: number;
  readonly leaps: number;
  readonly visits: number;
  /** How often the script was here with the same variables. */
  readonly seen: Map<string, number>;
}

/** What a script that repeats itself will do. */
export type Forecast =
  | "open"
  /** Nothing will ever change. */
  | "endless"
  /** That many rounds from now will be like the last one, in which numbers have grown and time has passed. */
  | { readonly rounds: number; readonly steps: ReadonlyMap<string, number> };

/**
 * Finds out that a script repeats itself: when it comes to the same command again, its variables are what they were, or
 * only count. As a held node never changes, what it does next is known.
 */
export class Repetition {
  readonly #places = new Map<unknown, Place>();
  /** Numbers at which a counting script may do something else. */
  readonly #limits: readonly number[];
  /** The variables of `for NAME in …`, each with whether its list is counted, and so has lost its middle. */
  readonly #lists: readonly (readonly [name: string, isCounted: boolean])[];
  /** Whether the script has looked at the clock since it last slept. */
  #knowsTime = false;

  constructor(text: string) {
    this.#limits = [0, ...(text.match(/\b\d{1,6}\b/g) ?? []).map(Number)];
    // These are the lists that adapt-script.ts shortens.
    const counted = /(?:^|\s)(?:(?:\$\(|`)\s*seq |\{)/;
    const loops = [...text.matchAll(/\bfor\s+(\w+)\s+in\s([^;\n]*)/g)];
    this.#lists = loops.map(([, name = "", list = ""]) => [name, counted.test(list)]);
  }

  readClock(): void {
    this.#knowsTime = true;
  }

  /** What happens after a call at this place. */
  forecast(key: unknown, variables: Variables, isSleep: boolean): Forecast {
    const before = this.#places.get(key);
    const steps = stepsBetween(before?.variables ?? variables, variables);
    const count = before !== undefined && isEqual(before.steps, steps) ? before.count + 1 : 1;
    const { leaps = 0, visits = 0, seen = new Map<string, number>() } = before ?? {};
    const place = { variables, steps, count, leaps, visits: visits + 1, seen };
    this.#places.set(key, place);
    const readsClock = this.#knowsTime;
    if (isSleep) this.#knowsTime = false;
    // A script may also go in a circle: through the frames of an animation, or several nodes.
    const state = JSON.stringify([...variables]);
    const times = (seen.get(state) ?? 0) + 1;
    seen.set(state, times);
    if (!readsClock && times >= (isSleep ? sleepingRounds : busyRounds)) return "endless";
    if (!isSleep) return "open";
    if (visits > maxSleeps) return "endless";
    // A `for` loop sets its variable itself, so it cannot leap.
    const moved = this.#lists.filter(
      ([name]) => variables.get(name) !== before?.variables.get(name),
    );
    if (moved.length > 0) {
      const [name] = moved.find(([, isCounted]) => isCounted) ?? [];
      return name === undefined || before === undefined
        ? "open"
        : roundsLeftOut(name, before, steps);
    }
    if (count < countingRounds) return "open";
    const rounds = this.#roundsLeft(steps, variables);
    if (rounds !== undefined) return rounds > 0 ? { rounds, steps } : "open";
    if (leaps >= maxLeaps) return "endless";
    this.#places.set(key, { ...place, count: 0, leaps: leaps + 1 });
    return { rounds: 10 ** (leaps + 1), steps };
  }

  /** How many rounds certainly pass before a number reaches a limit; undefined when there is none ahead. */
  #roundsLeft(steps: ReadonlyMap<string, number>, variables: Variables): number | undefined {
    const limits = [...this.#limits, ...[...variables.values()].map(Number)];
    const ahead = [...steps].flatMap(([name, step]) =>
      limits
        .map((limit) => (limit - Number(variables.get(name))) / step)
        .filter((rounds) => rounds > 0),
    );
    return ahead.length === 0 ? undefined : Math.floor(Math.min(...ahead)) - 2;
  }
}

/** The rounds that a shortened list has left out, if its variable has just jumped over them. */
function roundsLeftOut(name: string, before: Place, now: ReadonlyMap<string, number>): Forecast {
  const rounds = Number(now.get(name)) / Number(before.steps.get(name)) - 1;
  if (before.count < countingRounds || !(rounds > 0)) return "open";
  const steps = [...now].filter(([other, step]) => before.steps.get(other) === step);
  return { rounds, steps: new Map(steps) };
}

/** How numbers have changed; other texts, such as dates, decide nothing in most scripts. */
function stepsBetween(before: Variables, now: Variables): ReadonlyMap<string, number> {
  return new Map(
    [...now].flatMap(([name, value]) => {
      const last = before.get(name) || "?";
      const step = Number(value) - Number(last);
      return last === value || Number.isNaN(step) ? [] : [[name, step] as const];
    }),
  );
}

const isEqual = (before: ReadonlyMap<string, number>, now: ReadonlyMap<string, number>) =>
  before.size === now.size && [...now].every(([name, step]) => before.get(name) === step);
