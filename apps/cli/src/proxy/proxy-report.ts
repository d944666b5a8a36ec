import type { LeaderChange, LeaderProxy, LeaderTracker } from "@leaderlab/leader-proxy";
import { version } from "../process/version.ts";
import { createStyle } from "../terminal/style.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { timeOfDay } from "../terminal/time-of-day.ts";
import type { ProxyOptions } from "./proxy-options.ts";

/** What a proxy prints: its addresses, then a line for each change. */
export interface ProxyReport {
  begin(proxy: LeaderProxy): void;
  end(): void;
}

/** A report as lines for people, or with `--json` as one object a line. */
export function createProxyReport(options: ProxyOptions, terminal: Terminal): ProxyReport {
  const { isJson } = options;
  const style = createStyle(terminal.hasColor);
  let isOver = false;
  const report = (json: object, words: string) =>
    !isOver &&
    terminal.out(isJson ? `${JSON.stringify({ ...json, ...times(terminal) })}\n` : `${words}\n`);
  return {
    begin(proxy) {
      report(readyOf(proxy, options), banner(proxy, options, terminal));
      const time = () => style.dim(timeOfDay(terminal.clock.unixNow()));
      proxy.tracker.onChange(({ from, to, why }: LeaderChange) => {
        const json = { kind: "turn", from: from?.name ?? null, to: to?.name ?? null, why };
        const who = to === undefined ? style.bad("no node leads") : style.good(`${to.name} leads`);
        report(
          json,
          `  ${time()}  ${style.bold(who)}${from ? `, no more ${from.name}` : ""}: ${why}`,
        );
      });
      followStates(proxy.tracker, ({ backend, state, was }) => {
        const json = { kind: "backend", backend, state: state ?? null, was: was ?? null };
        report(json, `  ${time()}  ${backend}: ${state ?? "unreachable"}`);
      });
    },
    end() {
      isOver = true;
      if (!isJson) terminal.out("\n  stopping …\n");
    },
  };
}

interface StateChange {
  readonly backend: string;
  readonly state: string | undefined;
  readonly was: string | undefined;
}

function followStates(tracker: LeaderTracker, report: (change: StateChange) => void): void {
  const reported = new Map<string, string | undefined>();
  tracker.onObservation(() => {
    for (const { backend, state, isHeard } of tracker.statuses) {
      const { name } = backend;
      if (!isHeard || (reported.has(name) && reported.get(name) === state)) continue;
      const was = reported.get(name);
      reported.set(name, state);
      report({ backend: name, state, was });
    }
  });
}

function readyOf(proxy: LeaderProxy, { backends, contract, etcd }: ProxyOptions): object {
  const { grpcAddress = null, restAddress = null, adminAddress = null } = proxy;
  const looksInto = etcd === undefined ? null : etcd.endpoints;
  const places = { grpc: grpcAddress, rest: restAddress, admin: adminAddress };
  return { kind: "ready", version, ...places, contract, backends, etcd: looksInto };
}

function banner(proxy: LeaderProxy, options: ProxyOptions, terminal: Terminal): string {
  const style = createStyle(terminal.hasColor);
  const arrow = style.good("➜");
  const place = (title: string, text: string | undefined, words: string) =>
    text === undefined
      ? []
      : [`  ${arrow}  ${style.bold(title.padEnd(8))}${style.accent(text)}  ${style.dim(words)}`];
  const { grpcAddress, restAddress, adminAddress } = proxy;
  const admin = adminAddress && `http://${adminAddress}`;
  const wanted = options.contract === "serving" ? "is SERVER_ACTIVE" : "is past WAITING_TO_START";
  const etcd = options.etcd?.endpoints.join(", ");
  return [
    "",
    `  ${style.bold(style.good("leaderlab proxy"))} ${version}`,
    "",
    ...place("gRPC", grpcAddress, `to the node that leads and ${wanted}`),
    ...place("REST", restAddress && `https://${restAddress}`, "the same; TLS is the node's own"),
    ...place("Admin", admin, "/leader /ready /live /metrics, grpc.health.v1"),
    ...place("etcd", etcd, `the election under ${options.etcd?.prefix}/`),
    "",
    ...options.backends.map(
      ({ name, grpcAddress: grpc, restAddress: rest }) =>
        `  ${name}  ${style.dim([grpc, rest].filter((text) => text !== undefined).join("  "))}`,
    ),
    "",
    `  ${style.dim("Ctrl-C stops it.")}`,
    "",
  ].join("\n");
}

function times({ clock }: Terminal) {
  return { unixMs: Math.round(clock.unixNow()) };
}
