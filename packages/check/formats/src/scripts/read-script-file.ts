import {
  baseName,
  type Deployment,
  isWalletScript,
  kubernetesTimings,
  type LintSettings,
  type ShellProgram,
  SourcePositions,
  type SourceText,
  scriptFromFile,
  shebangFlags,
} from "@leaderlab/check-model";
import { inlineLibraries, readLibraries } from "./sourced-files.ts";

/**
 * Reads a script or command as one probe. If no role is given and the script turns out to be a
 * waiter, only its wait loops are judged. Otherwise the whole script is.
 */
export function readScriptFile(
  source: SourceText,
  {
    role,
    timeoutMs,
    readFile = () => undefined,
  }: Pick<LintSettings, "role" | "timeoutMs" | "readFile">,
): Deployment {
  if (role === undefined && isWalletScript(source.text)) return { containers: [], notices: [] };
  const positions = new SourcePositions(source);
  const libraries = readLibraries(source.text, readFile);
  const text = scriptFromFile(source, positions, inlineLibraries(libraries));
  const program = /^#!\s*\S*?(?:env\s+)?\b(bash|dash|ash|sh)\b/.exec(text.text)?.[1] ?? "sh";
  const shell = program as ShellProgram;
  const usedFunctions = [...libraries.values()].flatMap((library) => library.usedFunctions);
  const isWaiter =
    (source.isInFolder === true && !mayBeProbe(source)) ||
    [source.text, ...usedFunctions].some(hasWait);
  const probe = {
    name: source.file,
    role: role ?? (isWaiter ? ("waiter" as const) : ("readiness" as const)),
    action: {
      kind: "exec" as const,
      command: [`/bin/${shell}`, ...shebangFlags(text.text), "-c", text.text],
    },
    timings: { ...kubernetesTimings, ...(timeoutMs !== undefined && { timeoutMs }) },
    position: positions.between(0, source.text.trimEnd().length),
  };
  const parsedProbe = {
    probe,
    script: { text, shell },
    fields: new Map(),
    isRoleGuessed: role === undefined,
    scope: role === undefined && isWaiter ? ("waits" as const) : ("whole" as const),
  };
  const message = "its Windows line endings, which Linux shells do not accept";
  const notices = source.text.includes("\r\n") ? [{ message }] : [];
  return { containers: [{ name: source.file, probes: [parsedProbe] }], notices };
}

/** Returns whether a script that was found in a folder may be a readiness probe. */
const mayBeProbe = ({ file, isEmbedded }: SourceText) =>
  isEmbedded !== true && !/liveness|(?:^|[^a-z])a?live|startup/i.test(baseName(file));

function hasWait(script: string): boolean {
  return (
    hasCommand("until|\\S*(?:wait-for|wait-on|dockerize|lndinit)\\S*", script) ||
    // `while read`, `while getopts` and `while [ $# … ]` loop over input rather than wait.
    hasCommand('while(?! +(?:IFS=\\S* +)?(?:read|getopts)\\b| +\\[+ +"?\\$#)', script) ||
    (hasCommand("for", script) &&
      hasCommand("sleep", script) &&
      /\b(?:break|exit|return)\b/.test(script))
  );
}

function hasCommand(pattern: string, script: string): boolean {
  const commandStart = /(?:^|[;&|({]|\b(?:do|then|else)\s|\s-c["',\s]+)/.source;
  return new RegExp(`${commandStart}\\s*(?:${pattern})\\s`, "m").test(script);
}
