import type { Clock } from "@leaderlab/clock";

const maxAttempts = 40;
const retryDelayMs = 250;

/** Restarts a server, retrying for 10 s if another program's outgoing connection has taken its port meanwhile. */
export async function retryWhilePortInUse(start: () => Promise<void>, clock: Clock): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await start();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE" || attempt >= maxAttempts)
        throw error;
      await clock.sleep(retryDelayMs);
    }
  }
}
