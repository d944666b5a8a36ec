import { clock } from "../harness/real-time.ts";
import type { StandardFlow } from "../harness/steps.ts";

/** How long a new process gets to book something a second time. */
const startupMs = 500;

export const restartFlow: StandardFlow = {
  needs: [],
  sweep: false,
  async run({ restartApp, signal }) {
    await restartApp();
    await clock.sleep(startupMs, signal);
  },
};
