import type { ProbeRun } from "@leaderlab/check-model";

/** A run whose result a retry may replace. */
export interface RetriableRun {
  run: ProbeRun;
}

const maxRetries = 2;
/** After this many confirmed timeouts in a row, the remaining ones are not retried. */
const maxConfirmedTimeouts = 3;

/** The exit codes of GNU's `timeout`, BusyBox's `timeout` and curl when their time limit expires. */
const limitExitCodes: readonly (number | null)[] = [124, 143, 28];

const hasTimedOut = ({ outcome, exitCode }: ProbeRun) =>
  outcome === "timeout" || limitExitCodes.includes(exitCode);

/** Collects runs that timed out while others were running, and retries them one at a time. */
export class TimeoutRetries {
  readonly #pendingRetries: (() => Promise<boolean>)[] = [];

  /** Registers a run. If it timed out, `settle` retries it. */
  toRetriable(run: ProbeRun, rerun: () => Promise<ProbeRun>): RetriableRun {
    const retriable = { run };
    if (hasTimedOut(run)) {
      this.#pendingRetries.push(async () => {
        for (let retry = 0; retry < maxRetries && hasTimedOut(retriable.run); retry++) {
          retriable.run = await rerun();
        }
        return hasTimedOut(retriable.run);
      });
    }
    return retriable;
  }

  /** Retries the runs that timed out, until retrying stops making a difference. */
  async settle(): Promise<void> {
    let confirmedCount = 0;
    for (const timesOutAgain of this.#pendingRetries) {
      if (confirmedCount === maxConfirmedTimeouts) return;
      confirmedCount = (await timesOutAgain()) ? confirmedCount + 1 : 0;
    }
  }
}
