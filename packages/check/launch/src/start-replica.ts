import {
  type ConfEntry,
  type DeclaredNode,
  defaultConfPath,
  findMissingFile,
  findShellCall,
  findVolume,
  flagEntries,
  hasPlaceholder,
  hasUnknownLine,
  isOfficialImage,
  isUnknownText,
  type LndLaunch,
  type MountedFile,
  type Notice,
  type ProcessSpec,
  type Volume,
  type WatchdogLaunch,
} from "@leaderlab/check-model";
import { handoverFlags } from "@leaderlab/lnd-timing";
import { singleQuote } from "@leaderlab/text";
import { decideHandover, matchPrefix } from "./describe-watchdog.ts";
import {
  type ConfFile,
  type Flag,
  isLndOption,
  readConfEntries,
  splitFlags,
  traceConf,
} from "./read-options.ts";
import { type EntrypointResult, runEntrypoint } from "./run-entrypoint.ts";

/** The options with which one replica's lnd starts. */
export interface Replica {
  readonly flags: readonly Flag[];
  readonly conf: ConfFile | undefined;
  /** The options of the file, followed by the flags, which override them. */
  readonly entries: readonly ConfEntry[];
  /** Whether `entries` has all of its options, so that a missing one is known to be unset. */
  readonly isComplete: boolean;
  /** Whether a third-party image or an init container may supply an lnd.conf, although none is visible. */
  readonly mayHaveHiddenConf: boolean;
  /** Whether a script or an init container writes lnd.conf, or may do so, and could not be followed. */
  readonly hasUnfinishedConf: boolean;
  readonly unverified: readonly Notice[];
  readonly env: ReadonlyMap<string, string>;
  readonly entrypoint: EntrypointResult;
  readonly watchdog: WatchdogLaunch | undefined;
  /** The mounted files and inline scripts that the options may come from. */
  readonly origins: readonly MountedFile[];
}

interface ResolvedConf {
  readonly path: string;
  /** The content of lnd.conf, or undefined if it is absent or unknown. */
  readonly text: string | undefined;
  /** Whether a script left it empty, which means that the command that writes it failed here. */
  readonly isLeftBlank: boolean;
  readonly conf: ConfFile | undefined;
  readonly volume: Volume | undefined;
}

interface Startup {
  readonly launch: LndLaunch;
  readonly main: ProcessSpec;
  readonly entrypoint: EntrypointResult;
  readonly origins: readonly MountedFile[];
  readonly args: readonly string[];
  readonly flags: readonly Flag[];
}

const looksLikeConf = /^\s*(?:bitcoin|bitcoind|cluster|db|rpclisten|restlisten)[\w.-]*\s*=/m;

/** Runs a replica's init containers and its entrypoint, and collects the options that lnd would get. */
export async function startReplica(
  node: DeclaredNode,
  launch: LndLaunch,
  ordinal: number,
): Promise<Replica> {
  const { init = [], main } = launch.processes(ordinal);
  const { files, unknownWriter, absentFiles, unfinished } = await runInitContainers(init, main);
  const entrypoint = await runEntrypoint(main, files);
  const origins = [
    ...(launch.scripts ?? []).map((text) => ({ text })),
    ...[main, ...init].flatMap(listFiles),
  ];
  const { args, flags: ownFlags } = readFlags(node, entrypoint, origins, launch);
  const startup = { launch, main, entrypoint, origins, args, flags: ownFlags };
  const resolved = resolveConf(startup);
  const { conf, volume } = resolved;

  const unverified = listUnverified(startup, resolved, entrypoint.unknownWriter ?? unknownWriter);
  const mayHavePersistedConf = conf === undefined && volume?.isPersistent === true;
  const isComplete = !isPartial(startup) && unverified.length === 0 && !mayHavePersistedConf;
  // This comes after `isComplete`, because a file that is known to be absent hides no options.
  const [absent] = [...absentFiles, ...(entrypoint.absentFiles ?? [])];
  if (absent !== undefined)
    unverified.push({ message: describeAbsent(absent), position: launch.position });

  const declared = entrypoint.watchdog ?? findImageWatchdog(node, main);
  const isPrefixKnown = isComplete || conf !== undefined;
  const watchdog =
    declared && isPrefixKnown ? matchPrefix(declared, listEntries(conf, ownFlags)) : declared;
  const appended = watchdog?.handover === "on" ? handoverFlags : [];
  const flags = [...ownFlags, ...splitFlags(appended, [], launch.position)];

  return {
    flags,
    conf,
    entries: listEntries(conf, flags),
    isComplete,
    mayHaveHiddenConf:
      conf === undefined &&
      (!isOfficialImage(launch.image) || init.some((process) => mountsVolume(process, volume))),
    hasUnfinishedConf:
      resolved.isLeftBlank ||
      (resolved.path in files && unfinished.some((process) => mountsVolume(process, volume))) ||
      init.some((process) => process.argv.length === 0 && mountsVolume(process, volume)),
    unverified,
    env: withPostgresEnv(main, entrypoint),
    entrypoint,
    origins,
    watchdog,
  };
}

const isPartial = ({ launch, entrypoint }: Startup) =>
  launch.isPartial || entrypoint.args === undefined;

function resolveConf(startup: Startup): ResolvedConf {
  const { launch, main, entrypoint, origins, flags } = startup;
  const path = findConfPath(flags, main);
  const mounted = main.readFile(path);
  const found = entrypoint.files[path] ?? mounted?.text.text;
  const isLeftBlank = mounted === undefined && found?.trim() === "";
  let text = found === undefined || isLeftBlank || isUnknownText(found) ? undefined : found;
  // An unread entrypoint may take lnd.conf from any mounted file or variable.
  if (isPartial(startup)) text ??= guessConf(origins, main);
  const sources = mounted ? [mounted, ...origins] : origins;
  const conf = text === undefined ? undefined : traceConf(text, sources, launch.position);
  return { path, text, isLeftBlank, conf, volume: findVolume(main.volumes, path) };
}

/** Returns a notice for each reason why some of lnd's options may be unknown. */
function listUnverified(
  { launch, main, entrypoint, args, flags }: Startup,
  { path, text, conf, volume }: ResolvedConf,
  unknownWriter: string | undefined,
): Notice[] {
  const notices: Notice[] = [];
  const add = (message: string) => notices.push({ message, position: launch.position });
  const missingFile = findMissingFile([...args, text ?? ""].join(" "));
  if (missingFile !== undefined) add(describeAbsent(missingFile));
  if (entrypoint.args === undefined && !launch.isPartial)
    add(
      `${main.argv[0]} could not be followed up to the start of lnd, so its options are unknown: check a copy whose command starts lnd directly`,
    );
  if (unknownWriter !== undefined)
    add(
      `${unknownWriter} may write lnd.conf, and is not known here: check a copy that mounts the finished lnd.conf instead`,
    );
  const hasConfigFlag = flags.some(({ entry }) => entry.name === "configfile");
  if (conf === undefined && hasConfigFlag && volume?.missing === undefined)
    add(`${path} is not among the checked files: check a copy that mounts it`);
  if (args.some(startsWithExpansion) || flags.some(({ entry }) => hasPlaceholder(entry.name)))
    add(
      "some of lnd's arguments come from a variable whose value is not in the checked files: check a copy that sets it",
    );
  if (hasUnknownLine(text ?? ""))
    add(
      "a part of lnd.conf comes from a source that is not in the checked files: check a copy with that part written out",
    );
  if (conf === undefined && volume?.missing) notices.push(volume.missing);
  return notices;
}

const startsWithExpansion = (arg: string) => /^\$[\w{(]/.test(arg);

const describeAbsent = (path: string) =>
  `a start script reads ${path}, which nothing in the checked files supplies: mount it`;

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

/** Runs the init containers that share a volume with lnd. Returns their files at lnd's mount paths. */
async function runInitContainers(init: readonly ProcessSpec[], main: ProcessSpec) {
  // A key is a volume's ID followed by the path within it, such as `config/lnd.conf`.
  const volumeFiles = new Map<string, string>();
  let unknownWriter: string | undefined;
  const absentFiles: string[] = [];
  const unfinished: ProcessSpec[] = [];
  const getSharedFiles = ({ volumes }: ProcessSpec) => {
    const files: Record<string, string> = {};
    for (const { id, path } of volumes) {
      if (id === undefined) continue;
      for (const [key, text] of volumeFiles)
        if (`${key}/`.startsWith(`${id}/`)) files[path + key.slice(id.length)] = text;
    }
    return files;
  };
  for (const process of init) {
    const sharesVolume = main.volumes.some((volume) => mountsVolume(process, volume));
    const mayWriteConf = [...process.argv, ...process.paths].some((word) =>
      /conf|dsn|postgres|\.(?:sh|env)\b/i.test(word),
    );
    if (!sharesVolume || !mayWriteConf) continue;
    const needsShell =
      !/sh$/.test(process.argv[0] ?? "") &&
      findShellCall(process.argv) === undefined &&
      process.readFile(process.argv[0] ?? "") === undefined;
    const argv = needsShell ? ["sh", "-c", process.argv.map(singleQuote).join(" ")] : process.argv;
    const result = await runEntrypoint({ ...process, argv }, getSharedFiles(process));
    unknownWriter ??= result.unknownWriter;
    if (result.isIncomplete !== false) unfinished.push(process);
    absentFiles.push(...(result.absentFiles ?? []));
    for (const [path, text] of Object.entries(result.files)) {
      const volume = findVolume(process.volumes, path);
      if (volume?.id !== undefined)
        volumeFiles.set(volume.id + path.slice(volume.path.length), text);
    }
  }
  return { files: getSharedFiles(main), unknownWriter, absentFiles, unfinished };
}

function mountsVolume({ volumes }: ProcessSpec, volume: Volume | undefined): boolean {
  const name = volume?.id?.split("/")[0];
  return name !== undefined && volumes.some(({ id }) => id?.split("/")[0] === name);
}

/** Infers that an image's unread entrypoint runs the watchdog, if the watchdog's variables are set. */
function findImageWatchdog(
  { launch, isUnit }: DeclaredNode,
  main: ProcessSpec,
): WatchdogLaunch | undefined {
  const isConfigured = main.env.has("WATCHDOG_ID") || main.env.has("WATCHDOG_PREFIX");
  if (!launch?.isPartial || isUnit || !isConfigured) return undefined;
  const guarded = { ...main, argv: ["lnd"] };
  return { ...guarded, isLndDetached: false, handover: decideHandover(guarded, {}) };
}

function withPostgresEnv(main: ProcessSpec, entrypoint: EntrypointResult) {
  return new Map([
    ...main.env,
    ...[...(entrypoint.env ?? [])].filter(([name]) => name.startsWith("PG")),
  ]);
}

function readFlags(
  node: DeclaredNode,
  entrypoint: EntrypointResult,
  origins: readonly MountedFile[],
  { position }: LndLaunch,
) {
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
  return { args, flags: splitFlags(args, declared, position) };
}
