import { closeSync, openSync, writeSync } from "node:fs";
import { isAbsolute } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { GoValueError, goFileError, goQuote, parseGoUrl } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import type { Log, LogLevel } from "../../common/log.ts";
import { checkLogRotation } from "../config/check-log-rotation.ts";
import type { Settings } from "../config/settings.ts";
import { consoleLogLine, jsonLogLine } from "./log-line.ts";

/** The standard output and standard error of a process. */
export interface LogStreams {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
}

/**
 * The server's logger. It starts with default settings, so that it can be used before the flags are
 * parsed.
 */
export interface ServerLog {
  readonly log: Log;
  /** Applies --logger, --log-level, --log-format and --log-outputs. Throws FlagError with etcd's text. */
  configure(settings: Settings): void;
  /** Closes any log files. Later lines go to stderr. */
  close(): void;
}

const levelOrder: readonly (LogLevel | "none")[] = [
  "debug",
  "info",
  "warn",
  "error",
  "fatal",
  "none",
];

/** The minimum level, format and outputs of the log. */
interface Destination {
  readonly minLevel: LogLevel | "none";
  readonly formatLine: typeof jsonLogLine;
  readonly writers: readonly ((text: string) => void)[];
}

/**
 * Creates a logger that writes etcd-style JSON lines to stderr at level info, until it is
 * configured.
 */
export function createServerLog(streams: LogStreams, clock: Pick<Clock, "unixNow">): ServerLog {
  const defaults: Destination = {
    minLevel: "info",
    formatLine: jsonLogLine,
    writers: [streams.err],
  };
  const files = new Set<number>();
  let destination = defaults;
  return {
    log(level, message, fields = {}) {
      const { minLevel, formatLine, writers } = destination;
      if (levelOrder.indexOf(level) < levelOrder.indexOf(minLevel)) return;
      const text = formatLine({ level, message, fields, unixMs: clock.unixNow() });
      for (const write of writers) write(text);
    },
    configure(settings) {
      checkLogger(settings);
      const minLevel = readLevel(settings.text("log-level"));
      const formatLine = readFormat(settings.text("log-format"));
      const outputs = mergeOutputs(settings.list("log-outputs"));
      destination = { minLevel, formatLine, writers: openOutputs(outputs, streams, files) };
    },
    close() {
      destination = defaults;
      for (const file of files) closeSync(file);
      files.clear();
    },
  };
}

/** Mirrors: etcd embed setupLogging. */
function checkLogger(settings: Settings): void {
  const logger = settings.text("logger");
  if (logger === "capnslog") throw new FlagError(configTexts.capnslog);
  if (logger !== "zap") throw new FlagError(configTexts.logger(goQuote(logger)));
  const outputs = settings.list("log-outputs");
  if (outputs.length > 1 && outputs.includes("default")) {
    throw new FlagError(configTexts.severalLogOutputs(goQuote("default")));
  }
  if (settings.flag("enable-log-rotation")) {
    checkLogRotation(outputs, settings.text("log-rotation-config-json"));
  }
  if (!outputs.includes("systemd/journal")) return;
  throw new FlagError(configTexts.notSimulated("--log-outputs=systemd/journal"));
}

/** Maps zap's level names to ours. etcd panics on any other name. */
const levels: { readonly [name: string]: LogLevel | "none" } = {
  "": "info",
  debug: "debug",
  info: "info",
  warn: "warn",
  error: "error",
  dpanic: "fatal",
  panic: "fatal",
  fatal: "fatal",
};

function readLevel(text: string): LogLevel | "none" {
  const level = Object.hasOwn(levels, text.toLowerCase()) ? levels[text.toLowerCase()] : undefined;
  if (level === undefined) throw new FlagError(configTexts.logLevel(goQuote(text)), "panic");
  return level;
}

function readFormat(text: string): typeof jsonLogLine {
  if (text === "" || text === "json") return jsonLogLine;
  if (text === "console") return consoleLogLine;
  throw new FlagError(configTexts.logFormat(text));
}

/** Deduplicates the outputs. /dev/null silences all of them. Mirrors: etcd logutil mergePaths. */
function mergeOutputs(outputs: readonly string[]): readonly string[] {
  if (outputs.includes("/dev/null")) return [];
  return [...new Set(outputs.map((output) => (output === "default" ? "stderr" : output)))].sort();
}

function openOutputs(
  outputs: readonly string[],
  { out, err }: LogStreams,
  files: Set<number>,
): readonly ((text: string) => void)[] {
  return outputs.map((output) => {
    if (output === "stderr") return err;
    if (output === "stdout") return out;
    const file = openFile(output);
    files.add(file);
    return (text) => {
      writeIgnoringErrors(file, text);
    };
  });
}

/** Writes to a log file and ignores errors, because a full disk must not stop the server. */
function writeIgnoringErrors(file: number, text: string): void {
  try {
    writeSync(file, text);
  } catch {
    // There is nowhere left to report it.
  }
}

/** Mirrors: zap.Open. */
function openFile(output: string): number {
  const sinkError = (reason: string) => new FlagError(configTexts.logSink(goQuote(output), reason));
  let path = output;
  try {
    // A Windows path would otherwise look like a URL with its drive as the scheme.
    const url = isAbsolute(output) ? { scheme: "", path } : parseGoUrl(output);
    if (url.scheme !== "" && url.scheme !== "file")
      throw sinkError(configTexts.noSink(goQuote(url.scheme)));
    if (url.scheme === "file") path = url.path;
  } catch (error) {
    if (error instanceof GoValueError) throw sinkError(error.message);
    throw error;
  }
  try {
    return openSync(path, "a", 0o666);
  } catch (error) {
    throw sinkError(goFileError("open", path, error));
  }
}
