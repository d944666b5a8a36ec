import { singleQuote } from "@leaderlab/options";
import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import { flagEntries } from "../../model/deployment/flag-entries.ts";
import type { LndLaunch, MountedFile, ProcessSpec, Volume } from "../../model/deployment/launch.ts";
import { defaultConfPath, findVolume, hasPlaceholder } from "../../model/deployment/launch.ts";
import { isOfficialImage } from "../../model/deployment/lnd-image.ts";
import type { ConfEntry } from "../../model/deployment/lnd-settings.ts";
import { shellOf } from "../../model/deployment/read-probe.ts";
import type { Notice } from "../../model/finding.ts";
import type { StartupResult } from "../scripts/startup-run.ts";
import type { ConfFile, Flag } from "./read-options.ts";
import { isLndOption, readConfEntries, splitFlags, traceConf } from "./read-options.ts";
import type { EntrypointResult } from "./run-entrypoint.ts";
import { runEntrypoint } from "./run-entrypoint.ts";

/** The options with which one replica's lnd starts. */
export interface Replica {
  readonly flags: readonly Flag[];
  readonly conf: ConfFile | undefined;
  /** The options of the file, followed by the flags, which override them. */
  readonly entries: readonly ConfEntry[];
  /** Whether lnd has no options besides these. */
  readonly isComplete: boolean;
  /** Whether a third-party image or an init container may supply an lnd.conf, although none is visible. */
  readonly mayHaveHiddenConf: boolean;
  /** The sources of options that could not be read. */
  readonly gaps: readonly Notice[];
  readonly env: ReadonlyMap<string, string>;
  readonly entrypoint: EntrypointResult;
  /** The mounted files and inline scripts that the options may come from. */
  readonly origins: readonly MountedFile[];
}

const looksLikeConf = /^\s*(?:bitcoin|bitcoind|cluster|db|rpclisten|restlisten)[\w.-]*\s*=/m;

/** Runs a replica's init containers and its entrypoint, and collects the options that lnd would get. */
export async function startReplica(
  node: DeclaredNode,
  launch: LndLaunch,
  ordinal: number,
): Promise<Replica> {
  const { init = [], main } = launch.processes(ordinal);
  const { files, unknownWriter } = await runInitContainers(init, main);
  const entrypoint = await runEntrypoint(main, files);
  const { position } = launch;
  const origins = [
    ...(launch.scripts ?? []).map((text) => ({ text })),
    ...[main, ...init].flatMap(listFiles),
  ];
  const declared = [
    ...origins
      .filter(({ text }) => text.text.startsWith("#!"))
      .flatMap(({ text }) => flagEntries([text])),
    ...node.entries,
  ];
  // If the entrypoint cannot be followed, the flags that are written in the file are the best guess.
  const args =
    entrypoint.args ??
    node.entries
      .filter(({ name }) => isLndOption(name))
      .map(({ name, value }) => (value === "" ? `--${name}` : `--${name}=${value}`));
  const flags = splitFlags(args, declared, position);
  const path = findConfPath(flags, main);
  const mounted = main.readFile(path);
  const found = entrypoint.files[path] ?? mounted?.text.text;
  const isPartial = launch.isPartial || entrypoint.args === undefined;
  // An entrypoint that is not in the files may take lnd.conf from anywhere.
  const text =
    found?.startsWith("${?") === false ? found : isPartial ? guessConf(origins, main) : undefined;
  const conf =
    text === undefined
      ? undefined
      : traceConf(text, [...(mounted ? [mounted] : []), ...origins], position);
  const volume = findVolume(main.volumes, path);
  const isNamed = flags.some(({ entry }) => entry.name === "configfile");
  const writer = entrypoint.unknownWriter ?? unknownWriter;
  const problems = [
    entrypoint.args === undefined &&
      !launch.isPartial &&
      `${main.argv[0]} could not be followed up to the start of lnd, so its options are unknown: check a copy whose command starts lnd directly`,
    writer !== undefined &&
      `${writer} may write lnd.conf, and is not known here: check a copy that mounts the finished lnd.conf instead`,
    conf === undefined &&
      isNamed &&
      volume?.missing === undefined &&
      `${path} is not among the checked files: check a copy that mounts it`,
    (args.some((arg) => /^\$[\w{(]/.test(arg)) ||
      flags.some(({ entry }) => hasPlaceholder(entry.name))) &&
      "some of lnd's arguments come from a variable whose value is not in the checked files: check a copy that sets it",
    /^\s*\$\{[?!]/m.test(text ?? "") &&
      "a part of lnd.conf comes from a source that is not in the checked files: check a copy with that part written out",
  ];
  const gaps = [
    ...problems.flatMap((message) => (message === false ? [] : [{ message, position }])),
    ...(conf === undefined && volume?.missing ? [volume.missing] : []),
  ];
  const isComplete =
    !isPartial && gaps.length === 0 && (conf !== undefined || volume?.isPersistent !== true);
  const entries = listEntries(conf, flags);
  const mayHaveHiddenConf =
    conf === undefined &&
    (!isOfficialImage(launch.image) || init.some((process) => mountsVolume(process, volume)));
  const { env } = main;
  return { flags, conf, entries, isComplete, mayHaveHiddenConf, gaps, env, entrypoint, origins };
}

function listEntries(conf: ConfFile | undefined, flags: readonly Flag[]): readonly ConfEntry[] {
  return [
    ...(conf ? readConfEntries(conf) : []),
    ...flags.map(({ entry }) => ({ ...entry, isFlag: true })),
  ];
}

function listFiles({ argv, paths, readFile }: ProcessSpec): readonly MountedFile[] {
  const scripts = argv.filter((word) => /^\/\S+\.sh$/.test(word));
  return [...new Set([...paths, ...scripts])].flatMap((path) => readFile(path) ?? []);
}

/** Returns the path from which lnd reads its configuration. */
function findConfPath(flags: readonly Flag[], { env }: ProcessSpec): string {
  const getValue = (name: string) =>
    flags.findLast(({ entry }) => entry.name === name)?.entry.value;
  const folder = getValue("lnddir")?.replace(/\/+$/, "");
  const path =
    getValue("configfile") ?? (folder === undefined ? defaultConfPath(env) : `${folder}/lnd.conf`);
  return path.replace(/^~/, env.get("HOME") ?? "/root");
}

function guessConf(origins: readonly MountedFile[], { env }: ProcessSpec): string | undefined {
  const texts = [
    ...origins.map(({ text }) => text.text).filter((text) => !text.startsWith("#!")),
    ...env.values(),
  ];
  const confs = texts.filter((text) => looksLikeConf.test(text));
  return confs.length === 0 ? undefined : [...new Set(confs)].join("\n[Application Options]\n");
}

/** Runs the init containers that share a volume with lnd, and returns the files that they leave there, by lnd's paths. */
async function runInitContainers(init: readonly ProcessSpec[], main: ProcessSpec) {
  const shared = new Map<string, string>();
  let unknownWriter: string | undefined;
  const viewOf = ({ volumes }: ProcessSpec) =>
    Object.fromEntries(
      volumes.flatMap(({ id, path }) =>
        [...shared].flatMap(([key, text]) =>
          id !== undefined && `${key}/`.startsWith(`${id}/`)
            ? [[path + key.slice(id.length), text]]
            : [],
        ),
      ),
    );
  for (const process of init) {
    const sharesVolume = main.volumes.some((volume) => mountsVolume(process, volume));
    const mayWriteConf = [...process.argv, ...process.paths].some((word) =>
      /conf|\.sh\b/.test(word),
    );
    if (!sharesVolume || !mayWriteConf) continue;
    const isCommand =
      shellOf(process.argv) === undefined && process.readFile(process.argv[0] ?? "") === undefined;
    const argv = isCommand ? ["sh", "-c", process.argv.map(singleQuote).join(" ")] : process.argv;
    const result = await runEntrypoint({ ...process, argv }, viewOf(process));
    unknownWriter ??= result.unknownWriter;
    for (const [path, text] of Object.entries(result.files)) {
      const volume = findVolume(process.volumes, path);
      if (volume?.id !== undefined) shared.set(volume.id + path.slice(volume.path.length), text);
    }
  }
  return { files: viewOf(main) as StartupResult["files"], unknownWriter };
}

/** Returns whether a container mounts any part of another container's volume. */
function mountsVolume({ volumes }: ProcessSpec, volume: Volume | undefined): boolean {
  const name = volume?.id?.split("/")[0];
  return name !== undefined && volumes.some(({ id }) => id?.split("/")[0] === name);
}
