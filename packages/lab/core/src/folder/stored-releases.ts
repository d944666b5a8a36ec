import { lndReleases, parseLndRelease } from "@leaderlab/lnd-node/release";
import type { LabManifest } from "./lab-manifest.ts";

/** What leaderlab 1.0.0 ran if a lab named no version. */
const firstDefault = "0.21.8";

/** What leaderlab 1.0.0 ran for these versions, which now mean another release or none. */
const firstMeanings: Readonly<Record<string, string>> = {
  "0.20": "0.20.1",
  "0.21": "0.21.0",
  "0.21.99": "0.22.0",
  master: "0.22.0",
};

/** Gives a lab from leaderlab 1.0.0 or earlier the releases that it ran. */
export function migrateReleases(manifest: LabManifest): LabManifest {
  if (manifest.defaultVersion !== undefined) return manifest;
  return mapVersions({ ...manifest, defaultVersion: firstDefault }, (text) => {
    const version = text.replace(/^v|-beta$/g, "");
    // Any patch number was accepted, and one beyond the last behaved like the last.
    const series = lndReleases.findLast(({ minor }) => version.startsWith(`0.${minor}.`));
    return firstMeanings[version] ?? (parseLndRelease(version) ?? series)?.version ?? text;
  });
}

/** Replaces each minor version with the patch that it means today, so that the lab keeps that. */
export function pinReleases(manifest: LabManifest): LabManifest {
  return mapVersions(manifest, (text) => parseLndRelease(text)?.version ?? text);
}

function mapVersions(manifest: LabManifest, map: (version: string) => string): LabManifest {
  const { flags, nodeSettings } = manifest;
  const mapFlag = (name: string, value: string) => {
    if (name === "lnd-version") return map(value);
    return name === "lnd-flag" ? value.replace(/(?<=^(?:--)?sim\.version=).+/, map) : value;
  };
  const entries = Object.entries(flags).map(
    ([name, values]) => [name, values.map((value) => mapFlag(name, value))] as const,
  );
  return {
    ...manifest,
    flags: Object.fromEntries(entries),
    ...(nodeSettings && {
      nodeSettings: nodeSettings.map((node) =>
        node.version ? { ...node, version: map(node.version) } : node,
      ),
    }),
  };
}
