import {
  baseName,
  type Deployment,
  type FileKind,
  findShellCall,
  hasLine,
  isAboutLnd,
  type LintSettings,
  type ParsedProbe,
  type ProbeTimings,
  SourceError,
  SourcePositions,
  type SourceText,
  scriptFromFile,
} from "@leaderlab/check-model";
import { type ParsedCommand, readSiblingScript, withScriptFile } from "@leaderlab/check-shell";
import { parseGoDuration, toMs } from "@leaderlab/golang";
import { quoteInput } from "@leaderlab/text";
import type { Healthcheck } from "dockerfile-ast";
import { dockerTimings, toStartPeriod } from "./docker-timings.ts";
import { parseExecForm, readFinalStage, type Stage, toOffsets } from "./final-stage.ts";

export const dockerfileKind: FileKind = {
  name: "dockerfile",
  recognises: ({ text }) =>
    hasLine(text, /^\s*FROM\s+\S+/i) &&
    hasLine(text, /^\s*(RUN|CMD|COPY|ADD|ENTRYPOINT|ENV|HEALTHCHECK|EXPOSE|USER|WORKDIR)\s/),
  read: readDockerfile,
};

/** Reads the final stage's HEALTHCHECK as a readiness probe. Throws a SourceError if Docker would reject it. */
export function readDockerfile(
  source: SourceText,
  { readFile = () => undefined }: Pick<LintSettings, "readFile"> = {},
): Deployment {
  const stage = readFinalStage(source);
  const { image, runs, copies, inlineFiles, healthcheck } = stage;
  const parsed = healthcheck && readHealthcheck(source, healthcheck, stage.shell);
  if (parsed === undefined) return { containers: [], notices: [] };
  const { timings, position } = parsed;
  const { argv, script } = withScriptFile(parsed.command, (path) => {
    const range = inlineFiles.get(path);
    if (range === undefined)
      return readSiblingScript(source, findCopySource(path, copies), readFile);
    const file = scriptFromFile(source, new SourcePositions(source));
    return file.within(source.text.slice(...range), range[0], (text) => text);
  });
  const name = `image from ${image}`;
  if (!isAboutLnd(`${image.split("/").at(-1)} ${argv.join(" ")}`)) {
    const message = `${name} does not look like lnd; its healthcheck is not checked`;
    return { containers: [], notices: [{ message, position }] };
  }
  const action = { kind: "exec", command: argv } as const;
  const probe: ParsedProbe = {
    probe: { name: `${name}, HEALTHCHECK`, role: "readiness", action, timings, position },
    image,
    runInstructions: runs,
    fields: new Map(),
    ...(script !== undefined && { script }),
  };
  return { containers: [{ name, image, probes: [probe] }], notices: [] };
}

function findCopySource(path: string, copies: Stage["copies"]): string {
  const name = baseName(path);
  for (const copy of copies) {
    const sources = copy.slice(0, -1);
    const destination = copy.at(-1) ?? "";
    // A bare name is looked up in PATH.
    const isInPath = path === name && destination.endsWith(`bin/${name}`);
    if (destination === path || isInPath) return sources[0] ?? "";
    const file = sources.find((source) => source.endsWith(name));
    if (file !== undefined) return file;
    const folder = destination.replace(/\/*$/, "/");
    if (path.startsWith(folder)) {
      return `${sources[0]?.replace(/\/*$/, "")}/${path.slice(folder.length)}`;
    }
  }
  return "";
}

function readHealthcheck(
  source: SourceText,
  healthcheck: Healthcheck,
  shellCommand: Stage["shell"],
) {
  const positions = new SourcePositions(source);
  const range = toOffsets(positions, healthcheck.getArgumentsRange() ?? healthcheck.getRange());
  const position = positions.between(...range);
  const [subcommand, firstWord] = healthcheck.getArguments();
  const verb = subcommand?.getValue().toUpperCase();
  if (verb === "NONE") return undefined;
  if (verb !== "CMD" || firstWord === undefined) {
    throw new SourceError("HEALTHCHECK takes flags and CMD with a command, or NONE", position);
  }
  const [start] = toOffsets(positions, firstWord.getRange());
  const rawCommand = source.text.slice(start, range[1]);
  // A shell handles a plain line continuation itself, so keeping it keeps positions exact. Docker
  // also accepts comments and blank lines after a continuation, and a backtick as the escape
  // character.
  const joined = rawCommand.replace(/[\\`][ \t]*\r?\n(?:[ \t]*(?:#[^\n]*|\r)?\n)*/g, "");
  const text = joined === rawCommand.replaceAll("\\\n", "") ? rawCommand : joined;
  const argv = parseExecForm(joined) ?? [...shellCommand, text];
  const shell = findShellCall(argv);
  const script = argv[shell?.index ?? -1];
  const scriptStart = start + Math.max(0, rawCommand.indexOf(script ?? ""));
  const encode = (inner: string) => (script === rawCommand ? inner : undefined);
  const command: ParsedCommand = {
    argv,
    ...(shell !== undefined &&
      script !== undefined && {
        script: {
          text: scriptFromFile(source, positions).within(script, scriptStart, encode),
          shell: shell.shell,
        },
      }),
  };
  return { command, timings: readTimings(healthcheck), position };
}

function readTimings(healthcheck: Healthcheck): ProbeTimings {
  const flags = new Map(healthcheck.getFlags().map((flag) => [flag.getName(), flag.getValue()]));
  const duration = (name: string, defaultMs: number) => {
    const text = flags.get(name);
    if (text == null) return defaultMs;
    try {
      return toMs(parseGoDuration(text)) || defaultMs;
    } catch {
      throw new SourceError(`--${name} takes a duration such as 30s, not ${quoteInput(text)}`);
    }
  };
  const { periodMs, timeoutMs, failureThreshold } = dockerTimings;
  return {
    ...dockerTimings,
    ...toStartPeriod(duration("start-period", 0)),
    periodMs: duration("interval", periodMs),
    timeoutMs: duration("timeout", timeoutMs),
    failureThreshold: Number(flags.get("retries")) || failureThreshold,
  };
}
