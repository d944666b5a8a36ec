import { lndReleases, parseLndRelease, replaceMaster } from "@leaderlab/lnd-node/release";

interface NodeSettings {
  readonly version?: string;
  readonly flags?: readonly string[];
}

/** The parts of a lab's manifest that name a release. */
interface Settings {
  readonly defaultVersion?: string;
  readonly flags: Readonly<Record<string, readonly string[]>>;
  readonly nodeSettings?: readonly NodeSettings[];
}

/** The default lnd version of leaderlab 1.0.0. */
const firstDefault = "0.21.8";

/** The patches that leaderlab 1.0.0 chose for these minor versions, which now resolve differently. */
const firstMeanings: Readonly<Record<string, string>> = {
  "0.20": "0.20.1",
  "0.21": "0.21.0",
};

/** Migrates a manifest from leaderlab 1.0.0 or earlier, so that it names the exact releases that it ran. */
export function migrateReleases<T extends Settings>(manifest: T): T {
  if (manifest.defaultVersion !== undefined) return manifest;
  const renamed = mapLndFlags(manifest, replaceMaster);
  return mapVersions({ ...renamed, defaultVersion: firstDefault }, (text) => {
    const version = replaceMaster(text).replace(/^v|-beta$/g, "");
    // Any patch number was accepted, and one beyond the last behaved like the last.
    const series = lndReleases.findLast(({ minor }) => version.startsWith(`0.${minor}.`));
    return firstMeanings[version] ?? (parseLndRelease(version) ?? series)?.version ?? text;
  });
}

/** Resolves each minor version to its latest patch, so that the lab stays on that release. */
export function pinReleases<T extends Settings>(manifest: T): T {
  return mapVersions(manifest, (text) => parseLndRelease(text)?.version ?? text);
}

function mapVersions<T extends Settings>(manifest: T, map: (version: string) => string): T {
  const mapped = mapLndFlags(manifest, (flag) => flag.replace(/(?<=^(?:--)?sim\.version=).+/, map));
  return mapSetting(mapped, "lnd-version", map, (node) =>
    node.version ? { ...node, version: map(node.version) } : node,
  );
}

function mapLndFlags<T extends Settings>(manifest: T, map: (flag: string) => string): T {
  return mapSetting(manifest, "lnd-flag", map, (node) =>
    node.flags ? { ...node, flags: node.flags.map(map) } : node,
  );
}

/** Changes a setting of the lab, and its counterpart in the settings of single nodes. */
function mapSetting<T extends Settings>(
  manifest: T,
  name: string,
  map: (value: string) => string,
  mapNode: (node: NodeSettings) => NodeSettings,
): T {
  const { flags, nodeSettings } = manifest;
  const values = flags[name];
  return {
    ...manifest,
    ...(values && { flags: { ...flags, [name]: values.map(map) } }),
    ...(nodeSettings && { nodeSettings: nodeSettings.map(mapNode) }),
  };
}
