import { createSiblingLister, createSiblingReader, loadPaths } from "@leaderlab/check-core";
import {
  type ConfiguredNode,
  readConfiguredNodes,
} from "@leaderlab/check-core/read-configured-nodes";
import { detectFileKind } from "@leaderlab/check-formats";
import { parseImageVersion, readFence, type SourceText } from "@leaderlab/check-model";
import { isSince, latestRelease } from "@leaderlab/lnd-node/release";

/** A deployed node, with the evidence that a verdict on it needs. */
export interface DeployedNode extends ConfiguredNode {
  /** Whether its files install the fence. `check` judges whether that fence works. */
  readonly hasFence: boolean;
  /** Its image's version, if that is newer than every known release. */
  readonly unknownVersion?: string | undefined;
}

/** Returns the nodes that a manifest, chart, Compose file or unit starts. Rejects with a SourceError. */
export async function readDeployment(path: string): Promise<readonly DeployedNode[]> {
  const nodes = await readConfiguredNodes(path);
  const { sources, folders } = await loadPaths([path]);
  const fence = readFence(sources);
  const hasFence =
    fence !== undefined && fence.logins?.length !== 0 && fence.unusedFiles.length === 0;
  const listImages = (source: SourceText) => {
    const { nodes: declared = [] } = detectFileKind(source).read(source, {
      readFile: createSiblingReader(source.file, { folders }),
      listFiles: createSiblingLister(source.file, { folders }),
      manifests: sources,
    });
    return declared.map(
      ({ subject, launch }) => [`${source.file}: ${subject}`, launch?.image] as const,
    );
  };
  const hasNodes = ({ file }: SourceText) => nodes.some(({ name }) => name.startsWith(`${file}: `));
  const images = new Map<string, string | undefined>(sources.filter(hasNodes).flatMap(listImages));
  return nodes.map((node) => ({
    ...node,
    hasFence,
    unknownVersion: findUnknownVersion(images.get(node.name)),
  }));
}

function findUnknownVersion(image: string | undefined): string | undefined {
  const parsed = parseImageVersion(image);
  if (parsed === undefined) return undefined;
  const version = `0.${parsed.minor}.${parsed.patch ?? 0}`;
  return isSince(latestRelease, [version]) ? undefined : version;
}
