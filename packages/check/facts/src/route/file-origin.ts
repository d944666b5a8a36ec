import {
  baseName,
  type DeployedProgram,
  type FileMount,
  hasPlaceholder,
  type Infrastructure,
  type ProvidedFile,
  type Uncertainty,
  type VolumeFile,
} from "@leaderlab/check-model";
import { nearest } from "@leaderlab/text";
import { readDnsNames } from "./certificates/certificate-names.ts";
import { expandPath, locateFile, type Member } from "./members.ts";

/** Where a file that lnd needs comes from: a mount (`provided`), or a script (`written`). */
export type FileOrigin =
  | {
      readonly kind: "provided";
      readonly mount: ProvidedFile;
      readonly dnsNames?: readonly string[] | undefined;
    }
  | {
      readonly kind: "written";
      readonly mount: FileMount | undefined;
      readonly writer: DeployedProgram;
      /** Whether a simulated run created the file. Otherwise a command only mentions it. */
      readonly isObserved: boolean;
    }
  | { readonly kind: "unknown"; readonly mount: FileMount | undefined }
  | MissingFile;

/** A file that nothing in the checked files supplies. */
export interface MissingFile {
  readonly kind: "missing";
  readonly mount: FileMount | undefined;
  readonly reason: string;
  readonly uncertainty: Uncertainty | undefined;
}

const uncertainIf = (mayBeSupplied: boolean) =>
  mayBeSupplied ? { condition: "nothing outside these files supplies that file" } : undefined;

/** Finds out what supplies an absolute path in a member's container. */
export function findFileOrigin(
  member: Member,
  path: string,
  infrastructure: Infrastructure | undefined,
): FileOrigin {
  const mount = locateFile(member, path);
  const { program } = member;
  if (program === undefined || !path.startsWith("/") || hasPlaceholder(path))
    return { kind: "unknown", mount: undefined };
  if (mount?.kind === "provided") return resolveSecretOrigin(mount, infrastructure);
  if (mount?.kind === "absent")
    return {
      kind: "missing",
      mount,
      reason: mount.reason,
      uncertainty: uncertainIf(!mount.isCertain),
    };
  const writer = findWriter(member, path, mount, infrastructure);
  if (writer !== undefined)
    return { kind: "written", mount, writer, isObserved: member.files[path] !== undefined };
  if (
    mount?.lifetime === "host" ||
    listVolumeUsers(member, mount, infrastructure).some(runsUnreadCode)
  )
    return { kind: "unknown", mount };
  const reason = mount
    ? `nothing puts ${baseName(path)} into ${mount.source}`
    : `nothing is mounted at ${path}`;
  const mayBeSupplied = mount
    ? mount.lifetime === "persistent"
    : !/lightninglabs\//.test(program.image) || mayBeInjected(path, infrastructure);
  return { kind: "missing", mount, reason, uncertainty: uncertainIf(mayBeSupplied) };
}

/**
 * Secrets are often kept out of a repository, and added by an override file or an admission
 * webhook. That is unlikely if the files mount others in the same folder.
 */
function mayBeInjected(path: string, infrastructure: Infrastructure | undefined): boolean {
  const mountPaths = (infrastructure?.programs ?? []).flatMap((program) => program.mountPaths);
  const folder = /^\/(?:var\/run|run|vault)\/secrets\//.exec(path)?.[0];
  return folder !== undefined && !mountPaths.some((other) => other.startsWith(folder));
}

/** Returns whether a container runs code that we cannot read: its image's entrypoint, or a script outside the checked files. */
function runsUnreadCode({ text, image, isPartial }: DeployedProgram): boolean {
  return text.trim() === ""
    ? !/\blnd\b|haproxy|envoy|nginx/.test(image)
    : isPartial && text.includes(".sh");
}

function listVolumeUsers(
  { program, pod }: Member,
  mount: VolumeFile | undefined,
  infrastructure: Infrastructure | undefined,
): readonly DeployedProgram[] {
  if (mount === undefined) return program ? [program] : [];
  const containsFile = (root: FileMount | undefined) =>
    root?.kind === "volume" && `${mount.id}/`.startsWith(root.id.replace(/\/?$/, "/"));
  const seesVolume = ({ mountPaths, locate, runs }: DeployedProgram) =>
    runs !== "hook" && mountPaths.map(locate).some(containsFile);
  return (mount.isShared ? (infrastructure?.programs ?? []) : pod).filter(seesVolume);
}

function findWriter(
  member: Member,
  path: string,
  mount: VolumeFile | undefined,
  infrastructure: Infrastructure | undefined,
): DeployedProgram | undefined {
  const name = baseName(path);
  const writes = (program: DeployedProgram) => {
    const isFile = (word: string) => {
      const found = program.locate(word);
      return mount === undefined
        ? word === path
        : found?.kind === "volume" && found.id === mount.id;
    };
    if (listWrittenPaths(program).some(isFile)) return true;
    if (listCopyTargetFolders(program, name).some((folder) => isFile(`${folder}/${name}`)))
      return true;
    // A plain word such as `password` may occur in a command without being a file's name.
    const isDistinctive = /[.-]/.test(name);
    const mentionsFile = (command: string) => command.split(/[\s>="']|\.\//).includes(name);
    return mount !== undefined && isDistinctive && listWritingCommands(program).some(mentionsFile);
  };
  const isPresent =
    path.startsWith("/dev/") || (member.files[path] !== undefined && mount?.lifetime !== "host");
  return (
    listVolumeUsers(member, mount, infrastructure).find(writes) ??
    (isPresent ? member.program : undefined)
  );
}

/** Returns why the file that an option names does not exist, or undefined if it may. */
export function explainMissingFile(
  member: Member,
  path: string | undefined,
  infrastructure: Infrastructure | undefined,
): MissingFile | undefined {
  if (path === undefined) return undefined;
  const origin = findFileOrigin(member, expandPath(member, path), infrastructure);
  return origin.kind === "missing" ? origin : undefined;
}

/** Returns the DNS names in a certificate that is mounted into a container, or undefined if the files do not say. */
export function listMountedDnsNames(
  program: DeployedProgram,
  path: string,
  infrastructure: Infrastructure | undefined,
): readonly string[] | undefined {
  const mount = program.locate(path);
  const origin =
    mount?.kind === "provided" ? resolveSecretOrigin(mount, infrastructure) : undefined;
  return origin?.kind === "provided"
    ? (origin.dnsNames ?? readDnsNames(origin.mount.text))
    : undefined;
}

/** Compares a reference to a Secret that is not in the files with the Secrets that they declare. */
function resolveSecretOrigin(
  mount: ProvidedFile,
  infrastructure: Infrastructure | undefined,
): FileOrigin {
  const { secrets = [], usedSecrets = [] } = infrastructure ?? {};
  const { key, source } = mount;
  if (key === undefined || !source.startsWith("Secret ")) return { kind: "provided", mount };
  const name = source.slice("Secret ".length);
  const declared = secrets.find((secret) => secret.name === name);
  const missing = (reason: string, mayBeSupplied: boolean): FileOrigin => {
    return { kind: "missing", mount, reason, uncertainty: uncertainIf(mayBeSupplied) };
  };
  if (declared !== undefined) {
    return declared.keys.length === 0 || declared.keys.includes(key)
      ? { kind: "provided", mount, dnsNames: declared.dnsNames }
      : missing(`${source} has no key ${key}, only ${declared.keys.slice(0, 5).join(", ")}`, false);
  }
  const unused = secrets
    .filter((secret) => secret.keys.includes(key) && !usedSecrets.includes(secret.name))
    .map((secret) => secret.name);
  const intended =
    nearest(name, unused) ??
    unused.find((other) =>
      key.startsWith("tls.")
        ? /lnd/.test(other) && !/ca|etcd|ingress/.test(other)
        : /wallet|unlock/.test(other + key),
    );
  return intended === undefined
    ? { kind: "provided", mount }
    : missing(`these files define no ${source}, and nothing uses their Secret ${intended}`, true);
}

const pathPattern = /(?:\/[\w.-]+)+/g;

/** Matches a redirection, a program that creates files, or a flag such as `-o` or `--output=`. */
const writesFile = />|\b(?:cp|mv|ln|install|tee|mkfifo|openssl|lndinit)\s|\s--?(?:o|O|out\w*)[\s=]/;

const splitCommands = ({ text }: DeployedProgram) => text.replaceAll("\\\n", " ").split(/[\n;&|]/);

function listWritingCommands(program: DeployedProgram): readonly string[] {
  return splitCommands(program).filter((command) => writesFile.test(command));
}

/** Lists the paths that a program may create. Those that it only passes to lnd or reads do not count. */
function listWrittenPaths(program: DeployedProgram): readonly string[] {
  // Matches `--tlscertpath=/path`, `< /path` and `cat /path`.
  const readOnlyUses =
    /(?:wallet-unlock-password-file|tls(?:cert|key)path)[= ]\S+|(?:<|\bcat) *["']?\/[\w./-]+/g;
  const commands = listWritingCommands(program).map((command) => command.replace(readOnlyUses, ""));
  const texts = runsUnreadCode(program) ? [...commands, ...program.env.values()] : commands;
  return texts.flatMap((text) => text.match(pathPattern) ?? []);
}

/** Lists the folders in commands such as `cp -r` or `tar`, which can create a file without naming its path. */
function listCopyTargetFolders(program: DeployedProgram, name: string): readonly string[] {
  // Matches `tar`, `rsync`, `cp -r`, `cp /from/*` and `cp /from/$name`.
  const copiesMany = /\b(?:tar|rsync|sync)\s|\b(?:cp|mv|ln)\s.*(?:\*|-\w*[rRa]\b|-[rRa]|\/["']?\$)/;
  const copiesFile = (command: string) =>
    /\b(?:cp|mv|ln|install)\s/.test(command) && command.includes(name);
  const entersFolderToWrite = (command: string) =>
    /\bcd\s/.test(command) && listWritingCommands(program).some((other) => other.includes(name));
  return splitCommands(program)
    .filter(
      (command) => copiesMany.test(command) || copiesFile(command) || entersFolderToWrite(command),
    )
    .flatMap((command) => command.match(pathPattern) ?? []);
}

/** Returns the assumption for a file that a command seems to write, but that no run has created. */
export function describeAssumedWrite(origin: FileOrigin): string | undefined {
  if (origin.kind !== "written" || origin.isObserved) return undefined;
  return `A command in ${origin.writer.subject} seems to write the file, but no run has shown that.`;
}
