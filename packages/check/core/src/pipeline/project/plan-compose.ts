import {
  deploysLnd,
  mainNames,
  mayConcernLnd,
  overrideNames,
  readCompose,
} from "@leaderlab/check-formats";
import {
  cleanPath,
  entriesAt,
  itemsAt,
  mentionsLnd,
  nodeAt,
  type SourceText,
  textAt,
  tryParse,
  yamlRoots,
} from "@leaderlab/check-model";
import { findComposeReferences, withRelativePaths } from "./compose-paths.ts";
import { basename, dirname } from "./host-path.ts";
import { explainUnsafeLinks, findRoot } from "./outward-links.ts";
import { type RenderJob, type RenderPlan, toLocalPath } from "./render-job.ts";
import { createSiblingReader, readLocalFile } from "./sibling-reader.ts";

/** Matches a reference to an OCI artifact or a Git repository, such as `- oci://…` or `path: git@…`. */
const remoteFilePattern =
  /^\s*(?:-|-? *(?:path|file):)\s*["']?(?:oci:\/\/|git@|\w+:\/\/\S+\.git\b)/m;
/** Captures the name of a variable that has no default: `${NAME}` or `${NAME:?message}`. */
const requiredVariablePattern = /(?<!\$)\$\{(\w+)(?::?\?|\})/g;

/**
 * Finds the Compose projects that need `docker compose config`: those with several files, or with
 * features such as profiles or `!override`. Others are parsed directly, so that they can be fixed.
 */
export function planComposeProjects(
  sources: readonly SourceText[],
  folders: readonly string[],
): RenderPlan {
  const files = sources.filter(isComposeFile);
  const jobs: RenderJob[] = [];
  // A file that others extend is not a project, unless it has a default name such as compose.yaml.
  const extendedFiles = files.flatMap(listExtendedFiles);
  const handledFiles = new Set(
    files.filter(
      (source) => extendedFiles.includes(cleanPath(source.file)) && !hasDefaultName(source),
    ),
  );
  const defaultNamesFirst = files.toSorted(
    (a, b) => Number(hasDefaultName(b)) - Number(hasDefaultName(a)),
  );
  for (const source of defaultNamesFirst) {
    if (handledFiles.has(source)) continue;
    const siblings = files.filter(
      (other) => other !== source && dirname(other.file) === dirname(source.file),
    );
    const overrideFile = hasDefaultName(source) ? findOverrideFile(source) : undefined;
    const project = listProjectFiles(source, siblings);
    if (!project.some((item) => mayConcernLnd(item) || hasInclude(item))) continue;
    const override = siblings.find(({ file }) => file === overrideFile?.file);
    if (override !== undefined) handledFiles.add(override);
    const implicitOverride =
      project.length === 1 && overrideFile !== undefined ? [overrideFile] : [];
    const loaded = [...project, ...implicitOverride];
    const { files: references, paths, limitError } = findComposeReferences(loaded);
    if (!limitError && ![...project, ...references].some(mayConcernLnd)) continue;
    if (!limitError && project.length === 1 && !needsComposeCli(source, folders)) continue;

    const ownFiles = source.isInFolder === true ? [source] : project;
    for (const item of ownFiles) handledFiles.add(item);
    const linkedPaths = [...implicitOverride.map(({ file }) => file), ...paths];
    jobs.push({
      ...createJob(source, loaded, references, folders),
      fallback: ownFiles,
      isFallbackExplained: project.length === 1,
      safetyError:
        limitError ?? explainUnsafeLinks(linkedPaths, findRoot(dirname(source.file), folders)),
    });
  }
  return { jobs, handledFiles: [...handledFiles] };
}

/** Describes how to render the `loaded` files, which include or extend the `references`. */
function createJob(
  source: SourceText,
  loaded: readonly SourceText[],
  references: readonly SourceText[],
  folders: readonly string[],
): Omit<RenderJob, "fallback" | "safetyError"> {
  const inputs = [...references, ...loaded];
  const fileFlags = loaded.map(({ file }) => `--file=${toLocalPath(file)}`);
  const args = [...fileFlags, ...selectProfiles(loaded), "config"];
  const dotEnv = createSiblingReader(source.file, { folders, onRefused() {} })(".env");
  return {
    target: source.file,
    inputs,
    env: { ...createSecretPlaceholders(inputs, dotEnv), PWD: "." },
    adapt: (text) => withRelativePaths(text, dirname(source.file)),
    commands: [
      ["docker", "compose", ...args],
      ["docker-compose", ...args],
    ],
    remoteReason: inputs.some(({ text }) => remoteFilePattern.test(text))
      ? "it includes a remote file, and check never downloads anything"
      : undefined,
  };
}

const isComposeFile = ({ file, text }: SourceText) =>
  file !== "-" &&
  /\.ya?ml$/.test(file) &&
  /^(?:services|include):/m.test(text) &&
  !/^apiVersion:/m.test(text);

const hasInclude = ({ text }: SourceText) => /^include:/m.test(text);

const hasDefaultName = ({ file }: SourceText) => mainNames.includes(basename(file));

/** Returns placeholders for credentials that are set at deploy time, which Compose would leave empty. */
function createSecretPlaceholders(files: readonly SourceText[], dotEnv = ""): NodeJS.ProcessEnv {
  const text = [dotEnv, ...files.map((file) => file.text)].join("\n");
  const names = [...text.matchAll(requiredVariablePattern)].map(([, name = ""]) => name);
  // `NAME=value` and `NAME: value` count, but `NAME: ${NAME}` only passes the variable on.
  const isAssigned = (name: string) => new RegExp(`\\b${name}(?:=|: )(?!"?\\$\\{)`).test(text);
  const unset = names.filter((name) => /DSN|PASS|PW(?!D)|SECRET/.test(name) && !isAssigned(name));
  return Object.fromEntries(unset.map((name) => [name, `__${name}__`]));
}

function listExtendedFiles(source: SourceText): readonly string[] {
  return entriesAt(yamlRoots(source)[0], "services")
    .flatMap(({ value }) => textAt(value, "extends", "file") ?? [])
    .map((file) => cleanPath(`${dirname(source.file)}/${file}`))
    .filter((file) => file !== cleanPath(source.file));
}

function findOverrideFile({ file }: SourceText): SourceText | undefined {
  return overrideNames.map((name) => readLocalFile(file.replace(/[^/]*$/, name))).find(Boolean);
}

/** Returns the files of the project that `source` belongs to, in the order in which Compose merges them. */
function listProjectFiles(
  source: SourceText,
  siblings: readonly SourceText[],
): readonly SourceText[] {
  if (source.isInFolder !== true) {
    // Files that are passed together by name form one project, unless each is complete by itself.
    const named = siblings.filter((other) => other.isInFolder !== true);
    const extendsSource = (other: SourceText) =>
      (hasDefaultName(source) || isFragment(other)) && !isFragment(source);
    return [source, ...named.filter(extendsSource)];
  }
  const main = siblings.find(hasDefaultName);
  if (main === undefined || hasDefaultName(source)) return [source];
  const isOverride = isFragment(source) && /compose/.test(basename(source.file));
  return isOverride ? [main, source] : [source];
}

/** Returns whether a file needs a base file: a service has no image, or depends on an undefined service. */
function isFragment(source: SourceText): boolean {
  const [root] = yamlRoots(source);
  const services = nodeAt(root, "services");
  if (services?.kind !== "map" || nodeAt(root, "include") !== undefined) return false;
  return services.entries.some(({ value }) => {
    const dependsOn = nodeAt(value, "depends_on");
    const names =
      dependsOn?.kind === "map"
        ? dependsOn.entries.map(({ key }) => key)
        : itemsAt(dependsOn).map((item) => textAt(item) ?? "");
    return (
      ["image", "build", "extends"].every((key) => nodeAt(value, key) === undefined) ||
      names.some((name) => nodeAt(services, name) === undefined)
    );
  });
}

function needsComposeCli(source: SourceText, folders: readonly string[]): boolean {
  return (
    tryParse(() => {
      const { unjudged = [] } = readCompose(source, {
        readFile: createSiblingReader(source.file, { folders }),
      });
      const mayIncludeLnd = !mentionsLnd(source.text) && hasInclude(source);
      // The parser reports as unjudged only the features that Compose itself has to resolve.
      return unjudged.length > 0 || mayIncludeLnd;
    }) ?? false
  );
}

/** Returns a `--profile` flag for lnd's first profile, if every lnd service has one. */
function selectProfiles(files: readonly SourceText[]): readonly string[] {
  const profiles = files.flatMap((file) => {
    const nodes = entriesAt(yamlRoots(file)[0], "services").filter(({ value }) =>
      deploysLnd(`image: ${textAt(value, "image")}`),
    );
    return nodes.map(({ value }) => textAt(value, "profiles", 0));
  });
  return profiles.length === 0 || profiles.includes(undefined) ? [] : [`--profile=${profiles[0]}`];
}
