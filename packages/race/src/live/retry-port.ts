import type { Clock } from "@leaderlab/clock";

const maxAttempts = 40;
const retryDelayMs = 250;

/** Calls `start`, and retries for 10 s on EADDRINUSE. An outgoing connection can take a server's port while the server is down. */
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
