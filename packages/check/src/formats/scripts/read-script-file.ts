import type { Deployment } from "../../model/deployment/deployment.ts";
import { kubernetesTimings } from "../../model/deployment/probe.ts";
import type { ShellProgram } from "../../model/deployment/read-probe.ts";
import type { LintSettings } from "../../model/file-kind.ts";
import { SourcePositions } from "../../model/files/source-positions.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { scriptFromFile, unixLines } from "../../model/scripts/script-text.ts";
import { shebangFlags } from "../../model/scripts/shell-arguments.ts";

/**
 * Reads a script or command as one probe. Unless a role is given, a script with a polling loop is a
 * waiter.
 */
export function readScriptFile(
  source: SourceText,
  { role, timeoutMs }: Pick<LintSettings, "role" | "timeoutMs">,
): Deployment {
  const positions = new SourcePositions(source);
  const text = scriptFromFile(source, positions, unixLines());
  const program = /^#!\s*\S*?(?:env\s+)?\b(bash|dash|ash|sh)\b/.exec(text.text)?.[1] ?? "sh";
  const shell = program as ShellProgram;
  const isLoop =
    hasCommand("until|\\S*(?:wait-for|wait-on|dockerize|lndinit)\\S*", text.text) ||
    // A loop over lines of input waits for nothing.
    hasCommand('while(?! +(?:IFS=\\S* +)?(?:read|getopts)\\b| +\\[+ +"?\\$#)', text.text) ||
    (hasCommand("for", text.text) &&
      hasCommand("sleep", text.text) &&
      /\b(?:break|exit|return)\b/.test(text.text));
  const probe = {
    name: source.file,
    role: role ?? (isLoop ? ("waiter" as const) : ("readiness" as const)),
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
    hasNoLimit: role === undefined,
  };
  const message = "its Windows line endings, which Linux shells do not accept";
  const notices = source.text.includes("\r\n") ? [{ message }] : [];
  return { containers: [{ name: source.file, probes: [parsedProbe] }], notices };
}

/**
 * Returns whether one of these words is in command position, rather than in a comment or a message.
 */
function hasCommand(words: string, script: string): boolean {
  const commandStart = /(?:^|[;&|({]|\b(?:do|then|else)\s|\s-c["',\s]+)/.source;
  return new RegExp(`${commandStart}\\s*(?:${words})\\s`, "m").test(script);
}
