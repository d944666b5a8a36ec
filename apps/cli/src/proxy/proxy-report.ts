import { formatTimeOfDay } from "@leaderlab/clock";
import type { LeaderChange, LeaderProxy, LeaderTracker } from "@leaderlab/leader-proxy";
import { toGrpcHost } from "@leaderlab/rpc";
import { wrapText } from "@leaderlab/text";
import { version } from "../process/version.ts";
import { createStyle } from "../terminal/style.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { ProxyOptions } from "./proxy-options.ts";

/** Prints the proxy's addresses, then one line for each change. */
export interface ProxyReport {
  begin(proxy: LeaderProxy): void;
  end(): void;
}

/** Creates a report that prints text, or one JSON object per line with `--json`. */
export function createProxyReport(options: ProxyOptions, terminal: Terminal): ProxyReport {
  const { isJson } = options;
  const style = createStyle(terminal.hasColor);
  let hasEnded = false;
  const report = (json: object, text: string) =>
    !hasEnded &&
    terminal.out(
      isJson
        ? `${JSON.stringify({ ...json, ...timestamp(terminal) })}\n`
        : wrapText(`${text}\n`, terminal.columns, "➜  Admin   ".length),
    );
  return {
    begin(proxy) {
      report(createReadyEvent(proxy, options), renderBanner(proxy, options, terminal));
      const time = () => style.dim(formatTimeOfDay(terminal.clock.unixNow(), terminal.clock));
      proxy.tracker.onChange(({ from, to, why }: LeaderChange) => {
        const json = { kind: "turn", from: from?.name ?? null, to: to?.name ?? null, why };
        const status = to === undefined ? style.bad("no leader") : style.good(`${to.name} leads`);
        report(
          json,
          `  ${time()}  ${style.bold(status)}${from ? ` (was ${from.name})` : ""}: ${why}`,
        );
      });
      const reportStates = followStates(proxy.tracker, ({ backend, state, was }) => {
        const json = { kind: "backend", backend, state: state ?? null, was: was ?? null };
        report(json, `  ${time()}  ${backend}: ${state ?? "unreachable"}`);
      });
      let hasWarned = false;
      proxy.tracker.onObservation(() => {
        reportStates();
        const { servesWithoutElection } = proxy.tracker;
        if (servesWithoutElection && !hasWarned) terminal.err(describeEmptyElection(options));
        hasWarned = servesWithoutElection;
      });
    },
    end() {
      hasEnded = true;
      if (!isJson) terminal.out("\n  stopping …\n");
    },
  };
}

interface StateChange {
  readonly backend: string;
  readonly state: string | undefined;
  readonly was: string | undefined;
}

const describeEmptyElection = ({ etcd }: ProxyOptions) =>
  `leaderlab proxy: warning: a node is serving, but etcd has no key under ${etcd?.prefix}/. ` +
  "Until it has, the proxy cannot disconnect a deposed leader at once. " +
  "Check that --etcd, --etcd-prefix and --etcd-namespace match the nodes' settings, and that the node has not lost its lease.\n";

/** Returns a function that reports the states that have changed since its last call. */
function followStates(tracker: LeaderTracker, report: (change: StateChange) => void): () => void {
  const reportedStates = new Map<string, string | undefined>();
  return () => {
    for (const { backend, state, isHeard } of tracker.statuses) {
      const { name } = backend;
      if (!isHeard || (reportedStates.has(name) && reportedStates.get(name) === state)) continue;
      const was = reportedStates.get(name);
      reportedStates.set(name, state);
      report({ backend: name, state, was });
    }
  };
}

function createReadyEvent(proxy: LeaderProxy, { backends, contract, etcd }: ProxyOptions): object {
  const { grpcAddress = null, restAddress = null, adminAddress = null } = proxy;
  const etcdEndpoints = etcd === undefined ? null : etcd.endpoints;
  return {
    kind: "ready",
    version,
    grpcHost: grpcAddress && toGrpcHost(grpcAddress),
    grpc: grpcAddress,
    rest: restAddress,
    admin: adminAddress,
    contract,
    backends: backends.map((backend) => ({ ...backend, grpcHost: backend.grpcAddress })),
    etcd: etcdEndpoints,
  };
}

function renderBanner(proxy: LeaderProxy, options: ProxyOptions, terminal: Terminal): string {
  const style = createStyle(terminal.hasColor);
  const arrow = style.good("➜");
  const row = (title: string, text: string | undefined, note: string) =>
    text === undefined
      ? []
      : [`  ${arrow}  ${style.bold(title.padEnd(8))}${style.accent(text)}  ${style.dim(note)}`];
  const { grpcAddress, restAddress, adminAddress } = proxy;
  const admin = adminAddress && `http://${adminAddress}`;
  const condition =
    options.contract === "serving" ? "is SERVER_ACTIVE" : "is past WAITING_TO_START";
  const etcd = options.etcd?.endpoints.join(", ");
  return [
    "",
    `  ${style.bold(style.good("leaderlab proxy"))} ${version}`,
    "",
    ...row("gRPC", grpcAddress, `routes to the leader once it ${condition}`),
    ...row("REST", restAddress && `https://${restAddress}`, "likewise; TLS is passed through"),
    ...row("Admin", admin, "/leader /ready /live /metrics, grpc.health.v1"),
    ...row("etcd", etcd, `the election under ${options.etcd?.prefix}/`),
    "",
    ...options.backends.map(
      ({ name, grpcAddress: grpc, restAddress: rest }) =>
        `  ${name}  ${style.dim([grpc, rest].filter((text) => text !== undefined).join("  "))}`,
    ),
    "",
    `  ${style.dim("Press Ctrl-C to stop.")}`,
    "",
  ].join("\n");
}

function timestamp({ clock }: Terminal) {
  return { unixMs: Math.round(clock.unixNow()) };
}
