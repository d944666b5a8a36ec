import { curl } from "./curl.ts";
import { grpcHealthProbe, grpcurl } from "./grpc.ts";
import { lncli } from "./lncli.ts";
import { nc } from "./ports.ts";
import { pgrep, pidof } from "./processes.ts";
import type { ShellProgram } from "./program.ts";
import { wget } from "./wget.ts";

/** A program that can query lnd: its simulation, and the facts that rules and fixes need. */
interface LndClient {
  readonly run: ShellProgram;
  /** Whether it takes a URL. */
  readonly isHttp?: true;
  /** Set if it waits for a hanging lnd. `limitFlags` set its own time limit, the advised one first. */
  readonly hangs?: { readonly limitFlags?: readonly string[] };
  /** Why it can fail against a serving lnd, by exit code. */
  readonly failures?: { readonly [exitCode: number]: string };
}

const httpErrorReason = "lnd responds with an error";
const untrustedReason = "does not trust lnd's self-signed certificate";

export const lndClients: ReadonlyMap<string, LndClient> = new Map(
  Object.entries<LndClient>({
    lncli: { run: lncli, hangs: {} },
    curl: {
      run: curl,
      isHttp: true,
      hangs: { limitFlags: ["--max-time", "-m"] },
      failures: { 22: httpErrorReason, 60: `curl ${untrustedReason}: add --cacert or -k` },
    },
    wget: {
      run: wget,
      isHttp: true,
      hangs: { limitFlags: ["-T", "--timeout"] },
      failures: { 5: `wget ${untrustedReason}: add --no-check-certificate`, 8: httpErrorReason },
    },
    nc: { run: nc, hangs: {} },
    ncat: { run: nc, hangs: {} },
    netcat: { run: nc, hangs: {} },
    grpcurl: { run: grpcurl, hangs: {} },
    grpc_health_probe: { run: grpcHealthProbe },
    pidof: { run: pidof },
    pgrep: { run: pgrep },
  }),
);
