import type { ProbeRun } from "../../model/check-report.ts";

/** A run that a repeated one may replace. */
export interface RetriableRun {
  run: ProbeRun;
}

/** How often a run that was late is made again. */
const retries = 2;
/** After this many runs were late again when repeated, the others count without being repeated. */
const maxConfirmed = 3;

/** Runs that were late while others were running; they are repeated one by one. */
export class TimeoutRetries {
  readonly #late: (() => Promise<boolean>)[] = [];

  /** Accepts a run; a late one is repeated once the machine is quiet. */
  toRetriable(run: ProbeRun, again: () => Promise<ProbeRun>): RetriableRun {
    const retriable = { run };
    if (run.outcome === "timeout") {
      this.#late.push(async () => {
        for (let retry = 0; retry < retries && retriable.run.outcome === "timeout"; retry++) {
          retriable.run = await again();
        }
        return retriable.run.outcome === "timeout";
      });
    }
    return retriable;
  }

  /** Repeats late runs, as long as that changes anything. */
  async settle(): Promise<void> {
    let confirmed = 0;
    for (const isStillLate of this.#late) {
      if (confirmed === maxConfirmed) return;
      confirmed = (await isStillLate()) ? confirmed + 1 : 0;
    }
  }
}
