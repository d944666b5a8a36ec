import {
  type ComposeService,
  type DeclaredNode,
  type Deployment,
  detectDeclaredElection,
  type ElectionStatus,
  entriesAt,
  type FileKind,
  type LintSettings,
  mentionsLnd,
  type Notice,
  nodeAt,
  type SourceText,
  textAt,
  yamlRoots,
} from "@leaderlab/check-model";
import { readLabelPools } from "@leaderlab/check-proxies";
import { readEnvFile } from "../common/compose-variables.ts";
import { ObjectWriter } from "../kubernetes/object-writer.ts";
import { readConfEntries } from "../lnd-conf/read-conf.ts";
import { findComposeFeatures, needsCompose } from "./compose-keys.ts";
import { ComposeInterpolator } from "./compose-texts.ts";
import { extendedService } from "./merge-services.ts";
import { ProjectFiles } from "./project-files.ts";
import { readHost } from "./read-host.ts";
import { readInfrastructure } from "./read-infrastructure.ts";
import { readService } from "./read-service.ts";

export const composeKind: FileKind = {
  name: "compose",
  recognises: (source) => {
    const roots = yamlRoots(source);
    if (roots.length === 0) return /compose[^/]*\.ya?ml$/.test(source.file);
    return roots.some((root) => nodeAt(root, "services")?.kind === "map");
  },
  read: readCompose,
};

/** Reads the services of a Compose file and of the files that are merged with it. Throws a SourceError. */
export function readCompose(
  source: SourceText,
  {
    readFile = () => undefined,
    listFiles,
    manifests = [],
  }: Pick<LintSettings, "readFile" | "listFiles" | "manifests"> = {},
): Deployment {
  const dotEnv = readEnvFile(readFile(".env") ?? "");
  // The shell always sets PWD, and Compose is usually run in the project's folder.
  const interpolator = new ComposeInterpolator(new Map([...dotEnv, ["PWD", "."]]));
  const files = new ProjectFiles(source, interpolator, readFile);
  const root = files.readMerged();
  const entries = entriesAt(root, "services");
  const images = entries.map(({ value }) => interpolator.at(value, "image") ?? "");
  const hasAutoheal = images.some((image) => /autoheal/.test(image));
  const guess = guessElection(images, source.text);
  const context = { interpolator, root, readFile, hasAutoheal, writer: new ObjectWriter(source) };
  const parsedServices = entries.map(({ key, keyPosition, value }) => {
    const serviceNode =
      root === undefined ? value : extendedService(value, root, (file) => files.read(file));
    const base = nodeAt(value, "extends");
    // A file in another folder has its own relative paths, which only Compose resolves.
    const isInOtherFolder = /[^.]\/|\.\.\//.test(textAt(base, "file") ?? "");
    const isResolved = base === undefined || (serviceNode !== value && !isInOtherFolder);
    if (!isResolved) files.unresolved.push(needsCompose("extends", base.position));
    const item = readService(key, serviceNode, context);
    const service = {
      ...item.service,
      position: keyPosition,
      ...(item.settings && { election: readElection(item.settings, guess) }),
    };
    return { ...item, node: serviceNode, isLnd: item.settings !== undefined, service };
  });
  const services = parsedServices.map(({ service }) => service);
  const extended = parsedServices.map(({ service, node }) => ({
    key: service.name,
    keyPosition: service.position,
    value: node,
  }));
  const relevant = parsedServices.filter(({ isLnd, containers }) => isLnd || containers.length > 0);
  return {
    containers: parsedServices.flatMap(({ containers }) => containers),
    unjudged:
      source.renderedFrom !== undefined || (relevant.length === 0 && !mentionsLnd(source.text))
        ? []
        : [...files.unresolved, ...findComposeFeatures(relevant, dotEnv, readFile)],
    notices: [
      ...parsedServices.flatMap(({ notices }) => notices),
      ...findUnknownHealthchecks(services),
    ],
    nodes: parsedServices.flatMap(({ settings }) =>
      settings === undefined ? [] : [withGuess(settings, guess)],
    ),
    hosts: parsedServices.map(({ service, node, isLnd }) =>
      readHost(service.name, node, isLnd, { source, interpolator, root, readFile, listFiles }),
    ),
    project: { services },
    pools: root
      ? readLabelPools({ ...root, kind: "map", entries: extended }, [source, ...manifests])
      : [],
    infrastructure: readInfrastructure(
      parsedServices.map(({ service, node }) => ({ name: service.name, node })),
      { interpolator, root, readFile, listFiles },
    ),
  };
}

function findUnknownHealthchecks(services: readonly ComposeService[]): readonly Notice[] {
  return services.flatMap(({ name, dependsOn }) =>
    dependsOn.flatMap(({ service, until, position }) => {
      const other = services.find((item) => item.name === service);
      if (until !== "healthy" || other?.election === undefined || other.healthcheck !== "image")
        return [];
      const message = `service ${name} waits for ${service} to be healthy, but ${service} has no healthcheck here: compose refuses to start it unless the image has one`;
      return [{ message, position }];
    }),
  );
}

/**
 * Guesses whether nodes with unknown settings use leader election. An etcd service implies that they
 * do. A project with its own chain backend that never mentions etcd implies that they do not.
 */
function guessElection(images: readonly string[], text: string): ElectionStatus {
  const hasEtcd = images.some((image) => /\betcd\b/.test(image));
  const hasChain = images.some((image) => /bitcoin|btcd/.test(image)) && !text.includes("etcd");
  if (hasEtcd) return "yes";
  return hasChain ? "no" : "unknown";
}

function readElection({ entries, launch }: DeclaredNode, guess: ElectionStatus): ElectionStatus {
  const main = launch?.processes(0).main;
  const files = (main?.paths ?? []).map((file) => ({
    file,
    text: main?.readFile(file)?.text.text ?? "",
  }));
  const election = detectDeclaredElection([...readConfEntries(files), ...entries]);
  return election === "unknown" ? guess : election;
}

function withGuess(node: DeclaredNode, guess: ElectionStatus): DeclaredNode {
  if (node.launch === undefined || guess === "unknown") return node;
  return {
    ...node,
    launch: { ...node.launch, looksStandalone: guess === "no", looksClustered: guess === "yes" },
  };
}
