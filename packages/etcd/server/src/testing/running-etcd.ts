import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type EtcdExit, runEtcd } from "../command/run-etcd.ts";

type LogLine = Readonly<Record<string, unknown>> & { readonly msg: string };

/** An `etcd` command running in this process. */
export interface RunningEtcd extends AsyncDisposable {
  /** The client addresses, each `127.0.0.1:PORT` or a socket path. */
  readonly addresses: readonly string[];
  /** Returns the JSON log lines written to stderr so far. */
  readonly lines: () => readonly LogLine[];
  /** Sends SIGTERM and waits for the command to finish. */
  stop(): Promise<EtcdExit>;
}

/**
 * Runs the `etcd` command with these listen URLs and arguments. Rejects if it exits before serving.
 */
export async function startRunningEtcd(
  listen: string,
  args: readonly string[] = [],
): Promise<RunningEtcd> {
  let err = "";
  let signal = (_: "SIGTERM") => {};
  let markServing = () => {};
  const whenServing = new Promise<void>((resolve) => {
    markServing = resolve;
  });
  const urls = [`--listen-client-urls=${listen}`, "--advertise-client-urls=http://127.0.0.1:1"];
  const exited = runEtcd([...urls, ...args], {
    variables: {},
    clock: createRealClock(),
    random: createSystemRandom(),
    out: () => {},
    err: (text) => {
      err += text;
      // The remaining startup lines are logged in the same event loop turn.
      if (text.includes('"serving client traffic')) setImmediate(markServing);
    },
    untilSignal: () =>
      new Promise((resolve) => {
        signal = resolve;
      }),
  });
  const exitedEarly = exited.then(() => {
    throw new Error(`etcd ended before it served: ${err}`);
  });
  await Promise.race([whenServing, exitedEarly]);
  exitedEarly.catch(() => {});
  const lines = () =>
    err
      .split("\n")
      .filter((line) => line !== "")
      .map((line) => JSON.parse(line));
  const stop = () => {
    signal("SIGTERM");
    return exited;
  };
  const addresses = lines()
    .filter(({ msg }) => msg.startsWith("serving client traffic"))
    .map(({ address }) => String(address));
  return { addresses, lines, stop, [Symbol.asyncDispose]: async () => void (await stop()) };
}
