import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type EtcdExit, runEtcd } from "../command/run-etcd.ts";

type LogLine = Readonly<Record<string, unknown>> & { readonly msg: string };

/** An etcd that runs in this process with a command line. */
export interface RunningEtcd extends AsyncDisposable {
  /** Where it serves clients, in order: `127.0.0.1:PORT`, the path of a socket. */
  readonly addresses: readonly string[];
  /** Its JSON log lines on stderr. */
  readonly lines: () => readonly LogLine[];
  /** Stops it, and waits until it has ended. */
  stop(): Promise<EtcdExit>;
}

/** Starts one on a free port, with further arguments; rejects when it ends before it serves. */
export async function startRunningEtcd(
  listen: string,
  args: readonly string[] = [],
): Promise<RunningEtcd> {
  let err = "";
  let signal = (_: "SIGTERM") => {};
  let serving = () => {};
  const serves = new Promise<void>((resolve) => {
    serving = resolve;
  });
  const urls = [`--listen-client-urls=${listen}`, "--advertise-client-urls=http://127.0.0.1:1"];
  const ended = runEtcd([...urls, ...args], {
    variables: {},
    clock: createRealClock(),
    random: createSystemRandom(),
    out: () => {},
    err: (text) => {
      err += text;
      // The log is complete a turn after the first port is announced.
      if (text.includes('"serving client traffic')) setImmediate(serving);
    },
    untilSignal: () =>
      new Promise((resolve) => {
        signal = resolve;
      }),
  });
  const early = ended.then(() => {
    throw new Error(`etcd ended before it served: ${err}`);
  });
  await Promise.race([serves, early]);
  early.catch(() => {});
  const lines = () =>
    err
      .split("\n")
      .filter((line) => line !== "")
      .map((line) => JSON.parse(line));
  const stop = () => {
    signal("SIGTERM");
    return ended;
  };
  const addresses = lines()
    .filter(({ msg }) => msg.startsWith("serving client traffic"))
    .map(({ address }) => String(address));
  return { addresses, lines, stop, [Symbol.asyncDispose]: async () => void (await stop()) };
}
