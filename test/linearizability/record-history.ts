import { createSeededRandom } from "@leaderlab/clock";
import type { Operation } from "./checker.ts";
import type { EtcdClient } from "./etcd-client.ts";
import { type EtcdOp, type EtcdOutput, revisionOf } from "./etcd-model.ts";
import { RandomOperations } from "./random-operations.ts";

/** One in this many calls is cancelled by its client soon after it started. */
const givenUpOneIn = 30;
/**
 * The maximum number of canceled calls per client. Each may take effect at any later time, which
 * slows the search.
 */
const maxGivenUp = 4;

export interface RecordingOptions {
  readonly seed: number;
  /** The clients, which run concurrently. */
  readonly clients: readonly EtcdClient[];
  /** The number of operations that each client runs sequentially. */
  readonly operations: number;
}

/**
 * Runs concurrent clients against one store and records their history. The seed determines the
 * operations, but not their interleaving.
 */
export async function recordHistory({
  seed,
  clients,
  operations,
}: RecordingOptions): Promise<readonly Operation<EtcdOp, EtcdOutput>[]> {
  const history: Operation<EtcdOp, EtcdOutput>[] = [];
  let moment = 0;
  const work = async (ask: EtcdClient, client: number) => {
    const random = createSeededRandom(seed * 1000 + client);
    const generator = new RandomOperations(random, `${client}`);
    let givenUp = 0;
    for (let round = 0; round < operations; round++) {
      const op = generator.next();
      const controller = new AbortController();
      if (givenUp < maxGivenUp && random.nextUint32() % givenUpOneIn === 0) {
        givenUp += 1;
        void abortSoon(controller, random.nextUint32() % 8);
      }
      const called = moment++;
      const output = await ask(op, controller.signal);
      const returned = moment++;
      history.push({ client, op, called, ...(output && { result: { returned, output } }) });
      generator.knownRevision = Math.max(
        generator.knownRevision,
        (output && revisionOf(output)) ?? 0,
      );
    }
  };
  await Promise.all(clients.map(work));
  return history;
}

async function abortSoon(controller: AbortController, turns: number): Promise<void> {
  for (let turn = 0; turn < turns; turn++) await new Promise((resolve) => setImmediate(resolve));
  controller.abort();
}
