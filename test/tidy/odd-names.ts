import type { SourceFile } from "./source-files.ts";

/** Words that only this project would understand. */
export const oddWords = [
  /^(anew|desks?|doors?|doubts?|dress|entrances?|fabrics?|knobs?|mend(ing|ed)?|news|nobody|poison(ing)?)$/,
  /^(sieves?|sights?|standings?|stretch|surroundings|tells?|told|troubles?|whoever)$/,
];
/** A turn of the event loop is a term of the field, as in `mapInTurns`; alone, the word could mean anything. */
const oddNames = /^(turns?|onTurn)$/;

/** Public names of earlier releases, and the files that must still use them, without `.ts`. */
const keptNames: Readonly<Record<string, readonly string[]>> = {
  Surroundings: ["this-machine"],
  dressCore: ["etcd-option-table", "start-server"],
  entrances: ["run-proxy", "proxy-contract", "check-proxy"],
  fabric: [
    "scenario-options",
    "cluster-options",
    "cluster",
    "fault-targets",
    "fault-board",
    "fault-kind",
    "standalone-link",
  ],
  fabrics: [
    "fault-verbs",
    "scenario-options",
    "lesson",
    "start-run",
    "fault-routes",
    "schemas",
    "fault-board",
    "fault-kind",
    "clock-drift",
    "etcd-down",
    "pause",
    "rpc-delay",
    "rpc-error",
    "link-fault",
    "scenario",
  ],
  knobs: [
    "ready-node",
    "lab-controls",
    "live-lab",
    "schemas",
    "played-machine",
    "cluster-node",
    "snapshot",
    "lnd-config",
    "restartable-node",
    "lnd-node",
    "node-lifecycle",
  ],
  knobsTurned: ["event-kinds"],
  mended: ["fix-files", "with-fixes", "fix-file"],
  onTurn: ["readiness-probes"],
  poison: ["fault-board", "relay"],
  standing: ["lnd-node"],
  stretchSecret: ["this-machine"],
  surroundings: ["start-lnd-node"],
  tell: ["fault-board"],
  turn: [
    "kubelet",
    "held-node-ports",
    "liveness-probes",
    "probe-worker",
    "readiness-probes",
    "backend-watch",
  ],
};

/** `closeClient` and `close-client` have the words "close" and "client". */
export const wordsOf = (name: string) =>
  name.split(/[-_.]|(?<=[a-z0-9])(?=[A-Z])/).map((word) => word.toLowerCase());

const deprecatedImport = /^(import|export) [^;]*deprecated\.ts";$/gm;
const deprecatedDeclaration = /\/\*\* @deprecated .*\*\/\n.*/g;
const commentOrString = /\/\*.*?\*\/|\/\/[^\n]*|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`/gs;

/** The fields, locals, parameters and other identifiers of a file that need a plainer name. */
export function oddIdentifiers({ path, text }: SourceFile): readonly string[] {
  const code = text
    .replace(deprecatedImport, "")
    .replace(deprecatedDeclaration, "")
    .replace(commentOrString, " ");
  const isOdd = (name: string) =>
    oddNames.test(name) || wordsOf(name).some((word) => oddWords.some((odd) => odd.test(word)));
  const isKept = (name: string) => keptNames[name]?.some((file) => path.endsWith(`/${file}.ts`));
  return [...new Set(code.match(/[A-Za-z_]\w*/g))].filter((name) => isOdd(name) && !isKept(name));
}
