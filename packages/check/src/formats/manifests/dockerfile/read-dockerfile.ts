import { parseGoDuration, toMs } from "@leaderlab/golang";
import type { Deployment } from "../../../model/deployment/deployment.ts";
import type { ProbeTimings } from "../../../model/deployment/probe.ts";
import { isAboutLnd, type ReadProbe, shellOf } from "../../../model/deployment/read-probe.ts";
import type { FileKind, LintSettings } from "../../../model/file-kind.ts";
import { hasLine } from "../../../model/files/has-line.ts";
import { SourceError } from "../../../model/files/source-error.ts";
import { SourcePositions } from "../../../model/files/source-positions.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { scriptOfFile } from "../../../model/scripts/script-text.ts";
import type { ReadCommand } from "../../../play/scripts/read-command.ts";
import { scriptBeside, withScriptFile } from "../../../play/scripts/script-file.ts";
import { expanded, readEnvFile } from "../compose/compose-variables.ts";
import { dockerTimings, graceOf } from "./docker-timings.ts";

/** Dockerfiles: their HEALTHCHECK. */
export const dockerfileKind: FileKind = {
  name: "dockerfile",
  recognises: ({ text }) =>
    hasLine(text, /^\s*FROM\s+\S+/i) &&
    hasLine(text, /^\s*(RUN|CMD|COPY|ADD|ENTRYPOINT|ENV|HEALTHCHECK|EXPOSE|USER|WORKDIR)\s/),
  read: readDockerfile,
};

/** One instruction of a Dockerfile; a backslash at the end of a line continues it. */
interface Instruction {
  readonly name: string;
  readonly text: string;
  /** The offset of its text. */
  readonly from: number;
}

function instructionsOf(text: string): readonly Instruction[] {
  const found: Instruction[] = [];
  const line =
    /^[ \t]*([A-Za-z]+)[ \t]+((?:[^\\\r\n]|\\(?!\r?\n)|\\\r?\n(?:[ \t]*(?:#[^\n]*)?\n)*)*)/gm;
  for (let match = line.exec(text); match !== null; match = line.exec(text)) {
    const [whole, name = "", rest = ""] = match;
    const from = match.index + whole.length - rest.length;
    found.push({ name: name.toUpperCase(), text: rest.trimEnd(), from });
  }
  return found;
}

/** The last stage of a Dockerfile, with what it takes from the stages that it is built on. */
interface Stage {
  readonly image: string;
  /** Its RUN instructions. */
  readonly runs: string;
  /** Its COPY and ADD instructions. */
  readonly copies: readonly string[];
  readonly check?: Instruction;
}

function lastStageOf(text: string): Stage {
  const stages = new Map<string, Stage>();
  const values = new Map<string, string>();
  let stage: Stage = { image: "", runs: "", copies: [] };
  let name = "";
  for (const instruction of instructionsOf(text)) {
    const { name: kind, text: given } = instruction;
    if (kind === "ARG") {
      for (const [key, value] of readEnvFile(given)) values.set(key, value);
    } else if (kind === "FROM") {
      const written = expanded(given, { known: values, inside: new Set() });
      const [from = "", , as] = written.replace(/^(--\S+\s+)+/, "").split(/\s+/);
      stage = stages.get(from) ?? { image: from, runs: "", copies: [] };
      name = as ?? "";
    } else if (kind === "RUN") stage = { ...stage, runs: `${stage.runs}\n${given}` };
    else if (kind === "COPY" || kind === "ADD") {
      stage = { ...stage, copies: [...stage.copies, given] };
    } else if (kind === "HEALTHCHECK") stage = { ...stage, check: instruction };
    stages.set(name, stage);
  }
  return stage;
}

/** The healthcheck of a Dockerfile for lnd. Throws a SourceError. */
export function readDockerfile(
  source: SourceText,
  { readFile = () => undefined }: Pick<LintSettings, "readFile"> = {},
): Deployment {
  const { image, runs, copies, check } = lastStageOf(source.text);
  const read = check === undefined ? undefined : readCheck(source, check);
  if (read === undefined) return { containers: [], notices: [] };
  const { timings, position } = read;
  const { argv, script } = withScriptFile(read.command, (path) =>
    scriptBeside(source, copiedFile(path, copies), readFile),
  );
  const name = `image from ${image}`;
  if (!isAboutLnd(`${image.split("/").at(-1)} ${argv.join(" ")}`)) {
    const message = `${name} does not look like lnd; its healthcheck is not checked`;
    return { containers: [], notices: [{ message, position }] };
  }
  const action = { kind: "exec", command: argv } as const;
  const probe: ReadProbe = {
    probe: { name: `${name}, HEALTHCHECK`, role: "readiness", action, timings, position },
    ...{ image, installs: runs, fields: new Map() },
    ...(script !== undefined && { script }),
  };
  return { containers: [{ name, image, probes: [probe] }], notices: [] };
}

/** The file in the build context that is at this path of the image; empty if none is copied there. */
function copiedFile(path: string, copies: readonly string[]): string {
  const name = path.slice(path.lastIndexOf("/") + 1);
  for (const copy of copies) {
    const words = copy.split(/[\s",[\]]+/).filter((word) => word !== "" && !word.startsWith("--"));
    const target = words.pop()?.replace(/\/*$/, "/") ?? "/";
    const file = words.find((word) => word.endsWith(name));
    if (file !== undefined) return file;
    if (path.startsWith(target))
      return `${words[0]?.replace(/\/*$/, "")}/${path.slice(target.length)}`;
  }
  return "";
}

/** The command of a HEALTHCHECK and its schedule; undefined for NONE. */
function readCheck(source: SourceText, check: Instruction) {
  const positions = new SourcePositions(source);
  const position = positions.between(check.from, check.from + check.text.length);
  const [head = "", flags = "", verb] =
    /^((?:--[\w-]+(?:=\S*)?[\s\\]+)*)(CMD|NONE)\b[\s\\]*/i.exec(check.text) ?? [];
  if (verb?.toUpperCase() === "NONE") return undefined;
  const text = check.text.slice(head.length);
  if (verb === undefined || text === "") {
    throw new SourceError("HEALTHCHECK takes flags and CMD with a command, or NONE", position);
  }
  const argv = listOf(text) ?? ["/bin/sh", "-c", text];
  const shell = shellOf(argv);
  const script = argv[shell?.index ?? -1];
  const start = check.from + head.length + Math.max(0, text.indexOf(script ?? ""));
  const encode = (inner: string) => (script === text ? inner : undefined);
  const command: ReadCommand = {
    argv,
    ...(shell !== undefined &&
      script !== undefined && {
        script: {
          text: scriptOfFile(source, positions).within(script, start, encode),
          shell: shell.shell,
        },
      }),
  };
  return { command, timings: timingsOf(flags), position };
}

/** `["lncli", "state"]`; undefined for a shell command. */
function listOf(text: string): readonly string[] | undefined {
  if (!text.startsWith("[")) return undefined;
  try {
    const list: unknown = JSON.parse(text.replace(/\\\r?\n/g, ""));
    const isTexts = Array.isArray(list) && list.every((word) => typeof word === "string");
    return isTexts && list.length > 0 ? list : undefined;
  } catch {
    return undefined;
  }
}

function timingsOf(flags: string): ProbeTimings {
  const span = (name: string, otherwise: number) => {
    const text = new RegExp(`--${name}=(\\S+)`).exec(flags)?.[1];
    try {
      return text === undefined ? otherwise : toMs(parseGoDuration(text)) || otherwise;
    } catch {
      throw new SourceError(`--${name} takes a duration such as 30s, not "${text}"`);
    }
  };
  const { periodMs, timeoutMs, failureThreshold } = dockerTimings;
  return {
    ...dockerTimings,
    ...graceOf(span("start-period", 0)),
    periodMs: span("interval", periodMs),
    timeoutMs: span("timeout", timeoutMs),
    failureThreshold: Number(/--retries=(\d+)/.exec(flags)?.[1] ?? 0) || failureThreshold,
  };
}
