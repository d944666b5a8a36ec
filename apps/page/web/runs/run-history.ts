import { readLink, writeLink } from "../../src/run-link.ts";
import type { RunSpec } from "../../src/simulation/start-run.ts";
import { StoredList } from "../ui/stored-list.ts";

export const maxKeptRuns = 20;

/** A run that the user can return to. */
interface KeptRun {
  readonly spec: RunSpec;
  /** How far it was played. */
  readonly atMs?: number | undefined;
}

export const isSameRun = (a: RunSpec, b: RunSpec) => writeLink(a) === writeLink(b);

/** The runs of this browser tab, oldest first. They are stored as links, and outlast a reload. */
export class RunHistory {
  readonly #stored = new StoredList("sessionStorage", "leaderlab-runs");
  runs: readonly KeptRun[] = this.#stored.readStrings().map(readLink);

  /** Adds or updates a run. It takes the place of `replaced`, if that is listed. */
  keep(run: KeptRun, replaced = run.spec): void {
    const isOutdated = ({ spec }: KeptRun) =>
      isSameRun(spec, run.spec) || isSameRun(spec, replaced);
    const index = this.runs.findIndex(isOutdated);
    const others = this.runs.filter((kept) => !isOutdated(kept));
    this.runs = others.toSpliced(index < 0 ? others.length : index, 0, run).slice(-maxKeptRuns);
    this.#stored.write(this.runs.map(({ spec, atMs }) => writeLink(spec, atMs)));
  }
}
