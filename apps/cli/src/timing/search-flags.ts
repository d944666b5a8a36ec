import { maxEtcdLatencyMs } from "@leaderlab/lnd-timing";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { anyString, duration, flag } from "../command-line/flag.ts";

/** Defines `--etcd-latency`. `condition` starts the help text, as in "Needs --phases. ". */
export function etcdLatencyFlag(condition = "") {
  return flag({
    placeholder: "DURATION",
    help: `${condition}The nodes' round trip to etcd, up to ${maxEtcdLatencyMs}ms. With the data in etcd, a takeover makes up to 2,600 sequential calls. Default: a nearby etcd.`,
    read(text, name) {
      const ms = duration(text, name);
      if (ms <= maxEtcdLatencyMs) return ms;
      throw new UsageError(
        `--etcd-latency takes a round trip of up to ${maxEtcdLatencyMs}ms, such as 20ms, not ${quoteInput(text)}`,
      );
    },
  });
}

/** Defines `--save-worst`. `condition` starts the help text. */
export function saveWorstFlag(condition = "") {
  return flag({
    placeholder: "FILE",
    help: `${condition}Save the run with the longest split brain, or else the longest downtime, to confirm with \`scenario run FILE --real\`.`,
    read: anyString,
  });
}
