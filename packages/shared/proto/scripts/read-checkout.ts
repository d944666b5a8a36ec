import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { ApiSurface } from "./api-history.ts";
import { readSurface } from "./read-surface.ts";

/** The patch number that lnd's development branch has between releases. */
const masterPatch = 99;

/**
 * Reads the API of a checkout of lnd, and its release: `0.21.2`, or `master` for the development
 * branch. Returns undefined if the folder is not such a checkout.
 */
export function readCheckout(folder: string): { release: string; api: ApiSurface } | undefined {
  const [versionFile, protos] = [join(folder, "build", "version.go"), join(folder, "lnrpc")];
  if (!existsSync(versionFile) || !existsSync(protos)) return undefined;
  const source = readFileSync(versionFile, "utf8");
  const numbers = ["Major", "Minor", "Patch"].map((part) =>
    Number(new RegExp(`\\bApp${part} uint = (\\d+)`).exec(source)?.[1]),
  );
  if (numbers.some(Number.isNaN)) return undefined;
  const release = numbers[2] === masterPatch ? "master" : numbers.join(".");
  return { release, api: readSurface(protos) };
}
