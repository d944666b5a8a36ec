import type { ComposeService } from "../../../model/deployment/compose-project.ts";
import type { Deployment } from "../../../model/deployment/deployment.ts";
import type { FileKind, LintSettings } from "../../../model/file-kind.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { yamlRoots } from "../../../model/files/yaml-document.ts";
import { nodeAt } from "../../../model/files/yaml-node.ts";
import type { Notice } from "../../../model/finding.ts";
import { labelledPools } from "../../proxies/traefik/traefik-labels.ts";
import { ComposeTexts } from "./compose-texts.ts";
import { readEnvFile } from "./compose-variables.ts";
import { extendedService } from "./merge-services.ts";
import { ProjectFiles } from "./project-files.ts";
import { readService } from "./read-service.ts";

/** Compose files: their services' healthchecks. */
export const composeKind: FileKind = {
  name: "compose",
  recognises: (source) => {
    const roots = yamlRoots(source);
    if (roots.length === 0) return /compose[^/]*\.ya?ml$/.test(source.file);
    return roots.some((root) => nodeAt(root, "services")?.kind === "map");
  },
  read: (source, settings) => ({
    ...readCompose(source, settings),
    pools: yamlRoots(source).flatMap(labelledPools),
  }),
};

/** The services of a compose file, with the files that compose reads together with it. Throws a SourceError. */
export function readCompose(
  source: SourceText,
  { readFile = () => undefined }: Pick<LintSettings, "readFile"> = {},
): Deployment {
  const texts = new ComposeTexts(readEnvFile(readFile(".env") ?? ""));
  const files = new ProjectFiles(source, texts, readFile);
  const root = files.whole();
  const given = nodeAt(root, "services");
  const entries = root !== undefined && given?.kind === "map" ? given.entries : [];
  const images = entries.map(({ value }) => texts.at(value, "image") ?? "");
  const hasAutoheal = images.some((image) => /autoheal/.test(image));
  const settle = electionIn(images, source.text);
  const read = entries.map(({ key, keyPosition, value }) => {
    const whole =
      root === undefined ? value : extendedService(value, root, (file) => files.read(file));
    const one = readService(key, whole, { texts, readFile, hasAutoheal });
    return { ...one, service: { ...settle(one.service), position: keyPosition } };
  });
  const services = read.map(({ service }) => service);
  const elections = services.flatMap(({ election }) => election ?? []);
  const isWithoutElection = elections.length > 0 && elections.every((one) => one === "no");
  return {
    containers: read.flatMap(({ containers, service }) =>
      isWithoutElection || service.election === "no"
        ? containers.map((container) => ({ ...container, standbys: "none" as const }))
        : containers,
    ),
    notices: [...read.flatMap(({ notices }) => notices), ...uncertainHealth(services)],
    nodes: read.map(({ settings }) => settings),
    project: { services },
  };
}

/** Services that wait for the health of an lnd whose image may have a healthcheck. */
function uncertainHealth(services: readonly ComposeService[]): readonly Notice[] {
  return services.flatMap(({ name, dependsOn }) =>
    dependsOn.flatMap(({ service, until, position }) => {
      const other = services.find((one) => one.name === service);
      if (until !== "healthy" || other?.election === undefined || other.healthcheck !== "image")
        return [];
      const message = `service ${name} waits for ${service} to be healthy, but ${service} has no healthcheck here: compose refuses to start it unless the image has one`;
      return [{ message, position }];
    }),
  );
}

/**
 * Decides about lnds whose settings are elsewhere: an etcd beside them is there for an election, and a whole network
 * with a chain of its own that never mentions etcd has none.
 */
function electionIn(images: readonly string[], text: string) {
  const hasEtcd = images.some((image) => /\betcd\b/.test(image));
  const hasChain = images.some((image) => /bitcoin|btcd/.test(image)) && !text.includes("etcd");
  const found = hasEtcd ? "yes" : hasChain ? "no" : "unknown";
  return (service: ComposeService): ComposeService =>
    service.election === "unknown" ? { ...service, election: found } : service;
}
