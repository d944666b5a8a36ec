import { startsLnd } from "@leaderlab/check-launch";
import {
  baseName,
  cleanPath,
  findVolume,
  isOfficialImage,
  isWatchdogPath,
  itemsAt,
  nodeAt,
  type ProcessSpec,
  resolvePath,
  textAt,
  tryParse,
  type YamlNode,
} from "@leaderlab/check-model";
import { readSiblingScript } from "@leaderlab/check-shell";
import { readFinalStage } from "../dockerfile/final-stage.ts";
import { readImageConfig } from "../dockerfile/image-config.ts";
import type { MountContext } from "./service-facts.ts";

/** A service's lnd command, merged with the settings from its Dockerfile. */
export interface BuiltProcess extends Pick<ProcessSpec, "argv" | "env"> {
  /** The base image, if it is lnd's own and the Dockerfile keeps its binary. */
  readonly image: string | undefined;
  readonly dockerfile: string;
  readonly files: Pick<ProcessSpec, "paths" | "readFile">;
}

/**
 * Fills in a service's `entrypoint` and `command` from its Dockerfile. Returns undefined if the
 * service does not start lnd, or if its command cannot be determined.
 */
export function readBuiltProcess(
  service: YamlNode,
  words: readonly string[],
  mounts: Pick<ProcessSpec, "volumes" | "paths" | "readFile">,
  context: MountContext,
): BuiltProcess | undefined {
  const build = readBuild(service, context);
  if (build === undefined) return undefined;
  const { entrypoint, cmd, env, workdir, user, copies } = readImageConfig(build.stage);
  const command = nodeAt(service, "command") === undefined ? cmd : words;
  const fullCommand = nodeAt(service, "entrypoint")
    ? words
    : entrypoint && [...entrypoint, ...command];
  if (fullCommand === undefined) return undefined;
  // A RUN instruction that mentions a file may have changed it.
  const runCommands = build.stage.runs.replace(/\b(?:chmod|chown) [^&;|\n]*/g, "");
  const readCopy = (path: string) => {
    if (findVolume(mounts.volumes, path) || runCommands.includes(baseName(path))) return undefined;
    for (const { source, destination } of copies) {
      if (path !== destination && !path.startsWith(destination.replace(/\/?$/, "/"))) continue;
      if (source === undefined && path === destination) return undefined;
      const text = source && build.read(cleanPath(`${source}/${path.slice(destination.length)}`));
      if (text) return { text };
    }
    return undefined;
  };
  const readFile = (path: string) => mounts.readFile(path) ?? readCopy(path);
  const folders = [context.interpolator.at(service, "working_dir") ?? workdir, "/usr/local/bin"];
  const argv = fullCommand.map((word, index) => {
    if (index > 0 && !/^[\w./-]+\.sh$/.test(word)) return word;
    return folders.map((folder) => resolvePath(`/${folder}`, word)).find(readFile) ?? word;
  });
  const texts = [argv.join(" "), ...argv.map((word) => readFile(word)?.text.text ?? "")];
  const runsLnd = startsLnd(argv, (path) => readFile(path)?.text.text);
  if (!runsLnd && !argv.some(isWatchdogPath)) return undefined;
  const destinations = copies.map(({ destination }) => destination);
  const confs = destinations.filter(isLndConf);
  const hasUnreadConf =
    /lnd\.conf|cluster\./.test(runCommands) ||
    copies.some(({ source, destination }) => !source && destination.endsWith("/.lnd")) ||
    confs.some((path) => !readFile(path) && !readFile(cleanPath(`${path}/..`)));
  if (hasUnreadConf) return undefined;
  const { image } = build.stage;
  const replacesLnd = [runCommands, ...destinations].some((text) => /bin\/lnd\b/.test(text));
  // The image's /etc/passwd is unknown, so infer a non-root user's home from the path of .lnd.
  const isRoot =
    /^(?:root|0)\b/.test(context.interpolator.at(service, "user") ?? user) &&
    !texts.some((text) => /\b(?:gosu|su-exec)\b/.test(text));
  const paths = [...mounts.volumes.map(({ path }) => path), ...destinations];
  const home = isRoot ? undefined : /^(.+?)\/\.lnd(?:\/|$)/m.exec(paths.join("\n"))?.[1];
  return {
    argv,
    env: home === undefined ? env : new Map([["HOME", home], ...env]),
    dockerfile: build.text.replace(/^\s*#.*/gm, ""),
    image: isOfficialImage(image) && !replacesLnd ? image : undefined,
    files: { paths: [...mounts.paths, ...confs.filter(readFile)], readFile },
  };
}

/** Returns whether a path is lnd's configuration, and not a path below it. */
const isLndConf = (path: string) => /lnd[\w.-]*\.conf$/.test(path) && !path.includes(".conf/");

/** Reads a service's Dockerfile. Returns undefined if the build targets a stage other than the last. */
function readBuild(service: YamlNode, { interpolator, readFile }: MountContext) {
  const build = nodeAt(service, "build");
  if (build === undefined || nodeAt(build, "target")) return undefined;
  const folder = interpolator.at(build) ?? interpolator.at(build, "context") ?? ".";
  if (/^[/~]|[:$]/.test(folder)) return undefined;
  const read = (path: string) =>
    readSiblingScript(build.position, cleanPath(`./${folder}/${path}`), readFile);
  const file = interpolator.at(build, "dockerfile") ?? "Dockerfile";
  const text = interpolator.at(build, "dockerfile_inline") ?? read(file)?.text;
  if (text === undefined) return undefined;
  const args = readBuildArgs(build, interpolator);
  return tryParse(() => ({ stage: readFinalStage({ file, text }, args), read, text }));
}

/** Reads `build.args`. An argument without a value takes that of the shell's variable. */
function readBuildArgs(build: YamlNode, interpolator: MountContext["interpolator"]) {
  const args = nodeAt(build, "args");
  const pairs =
    args?.kind === "map"
      ? args.entries.map(({ key }) => [key, textAt(args, key)])
      : itemsAt(args).map((item) => (textAt(item) ?? "").split(/=(.*)/s));
  return new Map(
    pairs.map(([name = "", value]) => [name, interpolator.expand(value ?? `\${${name}}`)]),
  );
}
