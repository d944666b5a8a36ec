import assert from "node:assert/strict";
import type { TestProcess } from "./child-process.ts";

/** A session TTL for `up` that outlasts a stall of the machine. `awaitLeaseExpiry` shortens the wait. */
export const longTtl = "20s";

/**
 * Speeds up the clock of `up --json` until a lease has expired. A fast clock leaves out even short
 * stalls. Unlike a paused one, it keeps the page's measurement of the service running.
 */
export async function awaitLeaseExpiry(up: TestProcess, webUrl: string): Promise<void> {
  const setSpeed = async (speed: number) => {
    const response = await fetch(`${webUrl}api/time`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ action: "speed", speed }),
    });
    assert.equal(response.status, 200, await response.text());
  };
  await setSpeed(5);
  await up.line(/"kind":"leaseExpired"/);
  await setSpeed(1);
}
