import type { Clock } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/cluster-core";
import { labClientKey, setupCallKey } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";

const timeoutMs = 2000;
/** Keeps the call out of the app's calls, and away from armed points. */
const metadata = { [labClientKey]: "state", [setupCallKey]: "probe" };

/** Calls GetState as a client would, so that a fault on the link `client:NAME` applies. */
export async function queryState(node: ClusterNode, realClock: Clock) {
  const timeout = new AbortController();
  const timer = realClock.setTimer(timeoutMs, () => timeout.abort());
  let client: ReturnType<ClusterNode["connect"]> | undefined;
  try {
    client = node.connect();
    const settings = { metadata, signal: timeout.signal };
    const { state } = await client.unary(lnd.state.methods.GetState, {}, settings);
    return { state };
  } catch {
    return { state: null, failure: timeout.signal.aborted ? "timeout" : "unavailable" };
  } finally {
    timer.cancel();
    client?.close();
  }
}
