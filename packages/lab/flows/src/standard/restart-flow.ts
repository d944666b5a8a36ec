import { clock } from "../harness/real-time.ts";
import type { StandardFlow } from "../harness/steps.ts";
import { Failure } from "../model/failure.ts";

/** How long a new process gets to book something a second time. */
const startupMs = 500;

/** The app must die when it is killed, because a crash that kills nothing would pass any app. */
export const restartFlow: StandardFlow = {
  sweep: false,
  async run({ app }) {
    await app.kill();
    if (await app.answers()) {
      throw new Failure(
        "The app still answers after the adapter's kill. Kill its whole process group.",
      );
    }
    await app.start();
    await clock.sleep(startupMs, app.signal);
  },
};
