import { createVirtualClock, type VirtualClock } from "@leaderlab/clock";
import { openSession, type Session, type SessionOptions } from "../session.ts";
import type { NaiveClient } from "./naive-client.ts";
import { NaiveEtcd } from "./naive-etcd.ts";

/** A fake etcd and its clients, sharing one virtual clock. */
export interface Lab {
  readonly clock: VirtualClock;
  readonly etcd: NaiveEtcd;
  /** Connects a new client and opens a session, with a TTL of 5 s by default. */
  join(name: string, options?: Partial<SessionOptions>): Promise<Session & { client: NaiveClient }>;
  /** Runs all pending work without advancing the clock. */
  settle(): Promise<void>;
}

export function createLab(): Lab {
  const clock = createVirtualClock();
  const etcd = new NaiveEtcd(clock);
  return {
    clock,
    etcd,
    async join(name, options = {}) {
      const session = await openSession(etcd.connect(name), { clock, ttlSeconds: 5, ...options });
      return session as Session & { client: NaiveClient };
    },
    settle: () => clock.advance(0),
  };
}
