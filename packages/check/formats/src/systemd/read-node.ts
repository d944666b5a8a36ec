import { findLndImage } from "@leaderlab/check-launch";
import { type DeclaredNode, flagEntries, type LndLaunch } from "@leaderlab/check-model";
import type { FindScript } from "@leaderlab/check-shell";
import { readUnitCommand, type UnitEnvironment } from "./unit-commands.ts";
import { findUnmodelledSettings, type UnitSetting } from "./unit-settings.ts";

export interface CommandContext {
  readonly environment: UnitEnvironment;
  /** Finds a file by its name, next to the unit. */
  readonly find: FindScript;
}

interface NodeContext extends CommandContext {
  /** The command line of `ExecStart`, with its variables expanded. */
  readonly words: readonly string[];
  readonly isLnd: boolean;
}

/** Reads the flags in a unit's `ExecStart`. If it starts lnd, the result also describes the launch. */
export function readNode(
  execStart: UnitSetting,
  settings: readonly UnitSetting[],
  { environment, find, words, isLnd }: NodeContext,
): DeclaredNode {
  const sources = [...settings.filter(({ name }) => name === "Environment"), execStart];
  const scripts = sources.map(({ text, range }) =>
    text.within(text.text.slice(...range), range[0], () => undefined),
  );
  // Specifiers such as %H differ between machines.
  const entries = flagEntries(scripts, (value) => /%[HliImn]|\$\{?HOSTNAME/.test(value));
  if (!isLnd) return { subject: "ExecStart", isUnit: true, entries };
  // With `docker run … IMAGE FLAGS`, lnd's flags follow the image.
  const imageIndex = findLndImage(words);
  const argv = imageIndex === undefined ? words : ["lnd", ...words.slice(imageIndex + 1)];
  const readFile = (path: string) => {
    const text = find(path);
    return text && (/\.(?:conf|sh|env)$/.test(path) || text.text.startsWith("#!"))
      ? { text }
      : undefined;
  };
  const main = {
    ...environment,
    env: new Map([
      ["CREDENTIALS_DIRECTORY", "/run/credentials"],
      ["RUNTIME_DIRECTORY", "/run/lnd"],
      ...environment.env,
    ]),
    argv,
    volumes: [{ path: "", isPersistent: true }],
    paths: [],
    readFile,
  };
  const launch: LndLaunch = {
    position: execStart.position,
    image: words[imageIndex ?? -1],
    // The values of specifiers and the host's other files are unknown, and may add options.
    isPartial: true,
    execStop: settings.flatMap((setting) => {
      const command = setting.name === "ExecStop" && readUnitCommand(setting, environment);
      return command ? [{ argv: command.argv, position: setting.position }] : [];
    }),
    unmodelled: findUnmodelledSettings(settings),
    processes: () => ({ main }),
  };
  return { subject: "ExecStart", isUnit: true, entries, launch };
}
