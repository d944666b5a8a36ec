import { listGuessedPools, lndPools, type SourceText } from "@leaderlab/check-model";
import type { LabPool, ProxyEngine, RewriteTargets } from "@leaderlab/check-proxies";
import { ProxyError } from "./proxy-error.ts";
import { rewriteForLab } from "./rewrite-for-lab.ts";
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

/** Returns why a configuration can only be read, to follow the file's name, or undefined if it can be run. */
export async function explainOnlyRead(engine: ProxyEngine, source: SourceText) {
  const { onlyRead } = engine;
  if (onlyRead?.pattern.test(source.text) !== true) return undefined;
  if (onlyRead.appliesToCopy !== true) return onlyRead.reason;
  const copy = await rewriteForLab(engine, source, placeholderTargets).catch((error: unknown) => {
    if (error instanceof ProxyError) return source;
    throw error;
  });
  return onlyRead.pattern.test(copy.text) ? onlyRead.reason : undefined;
}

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
