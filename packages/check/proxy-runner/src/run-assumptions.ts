import { listGuessedPools, lndPools, type SourceText } from "@leaderlab/check-model";
import type { LabPool, ProxyEngine, RewriteTargets } from "@leaderlab/check-proxies";
import { planStandIns } from "./stand-ins.ts";

/** An unused address, for configurations that do not refer to `leaderlab proxy`. */
export const placeholderProxy = { host: "127.0.0.1", grpcPort: 1, restPort: 1, adminPort: 1 };

/** Targets for a copy of a configuration that is only inspected. */
export const placeholderTargets: RewriteTargets = {
  nodes: [placeholderProxy],
  leaderProxy: placeholderProxy,
  certificate: { cert: "", key: "", both: "" },
  nodeCertificates: "",
  idleScale: 1,
  folder: "",
  freePort: async () => 1,
};

/** How a run differs from the proxy's own machine. */
export interface RunAssumptions {
  /** Whether the nodes get `--no-rest-tls`, because the proxy only ever sends plain HTTP to that port. */
  readonly hasPlainRest: boolean;
  /** The directives that are turned off to admit the lab's clients. */
  readonly accessRules: readonly string[];
  /** Whether a list, map or other file with content is replaced by an empty one. */
  readonly hasEmptyFiles: boolean;
  /** Describes the missing configuration for which the run used the proxy's defaults. */
  readonly defaults: string | undefined;
  /** The backends that got the lab's nodes, although they may be other programs. */
  readonly guessedPools: readonly LabPool[];
}

const listRestTransports = ({ traffic, transport, check }: LabPool) => [
  ...(traffic === "rest" && transport !== undefined ? [transport] : []),
  ...(check.kind === "http" ? [check.transport ?? "tls"] : []),
];

export function listAssumptions(engine: ProxyEngine, source: SourceText): RunAssumptions {
  const { pools, changes, admissions = [], assumption } = engine.forLab(source, placeholderTargets);
  const transports = lndPools(pools).flatMap(listRestTransports);
  const isKept = ({ from }: { readonly from: number }) =>
    !changes.some((change) => change.from < from && from < change.to);
  return {
    hasPlainRest: transports.length > 0 && transports.every((item) => item === "plain"),
    defaults: assumption,
    guessedPools: listGuessedPools(pools),
    accessRules: [...new Set(admissions.filter(isKept).map(({ name }) => name))],
    hasEmptyFiles: planStandIns(engine.listArguments?.(source) ?? [])
      .filter(isKept)
      .some(({ kind }) => kind === "empty"),
  };
}
