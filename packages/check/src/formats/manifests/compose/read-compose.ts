import type { ComposeService } from "../../../model/deployment/compose-project.ts";
import type { Deployment } from "../../../model/deployment/deployment.ts";
import type { FileKind, LintSettings } from "../../../model/file-kind.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { yamlRoots } from "../../../model/files/yaml-document.ts";
import { nodeAt } from "../../../model/files/yaml-node.ts";
import type { Notice } from "../../../model/finding.ts";
import { readLabelPools } from "../../proxies/traefik/traefik-labels.ts";
import { ComposeInterpolator } from "./compose-texts.ts";
import { readEnvFile } from "./compose-variables.ts";
import { extendedService } from "./merge-services.ts";
import { ProjectFiles } from "./project-files.ts";
import { readService } from "./read-service.ts";

/** The file kind for Docker Compose files. */
export const composeKind: FileKind = {
  name: "compose",
  recognises: (source) => {
    const roots = yamlRoots(source);
    if (roots.length === 0) return /compose[^/]*\.ya?ml$/.test(source.file);
    return roots.some((root) => nodeAt(root, "services")?.kind === "map");
  },
  read: (source, settings) => ({
    ...readCompose(source, settings),
    pools: yamlRoots(source).flatMap(readLabelPools),
  }),
};

/**
 * Reads the services of a compose file and of the files that compose merges with it. Throws a
 * SourceError.
 */
export function readCompose(
  source: SourceText,
  { readFile = () => undefined }: Pick<LintSettings, "readFile"> = {},
): Deployment {
  const interpolator = new ComposeInterpolator(readEnvFile(readFile(".env") ?? ""));
  const files = new ProjectFiles(source, interpolator, readFile);
  const root = files.readMerged();
  const servicesNode = nodeAt(root, "services");
  const entries = root !== undefined && servicesNode?.kind === "map" ? servicesNode.entries : [];
  const images = entries.map(({ value }) => interpolator.at(value, "image") ?? "");
  const hasAutoheal = images.some((image) => /autoheal/.test(image));
  const resolveElection = guessElection(images, source.text);
  const parsedServices = entries.map(({ key, keyPosition, value }) => {
    const serviceNode =
      root === undefined ? value : extendedService(value, root, (file) => files.read(file));
    const item = readService(key, serviceNode, { interpolator, readFile, hasAutoheal });
    return { ...item, service: { ...resolveElection(item.service), position: keyPosition } };
  });
  const services = parsedServices.map(({ service }) => service);
  const elections = services.flatMap(({ election }) => election ?? []);
  const isWithoutElection = elections.length > 0 && elections.every((item) => item === "no");
  return {
    containers: parsedServices.flatMap(({ containers, service }) =>
      isWithoutElection || service.election === "no"
        ? containers.map((container) => ({ ...container, standbys: "none" as const }))
        : containers,
    ),
    notices: [
      ...parsedServices.flatMap(({ notices }) => notices),
      ...findUnknownHealthchecks(services),
    ],
    nodes: parsedServices.map(({ settings }) => settings),
    project: { services },
  };
}

/**
 * Returns a notice for each service that waits on an lnd whose healthcheck can only come from its
 * image.
 */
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
 * Guesses whether nodes with unknown settings hold an election. An etcd service implies that they
 * do. A project with its own chain backend that never mentions etcd implies that they do not.
 */
function guessElection(images: readonly string[], text: string) {
  const hasEtcd = images.some((image) => /\betcd\b/.test(image));
  const hasChain = images.some((image) => /bitcoin|btcd/.test(image)) && !text.includes("etcd");
  const found = hasEtcd ? "yes" : hasChain ? "no" : "unknown";
  return (service: ComposeService): ComposeService =>
    service.election === "unknown" ? { ...service, election: found } : service;
}
