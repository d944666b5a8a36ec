/** A file that a Secret, a ConfigMap or the host supplies. */
export interface ProvidedFile {
  readonly kind: "provided";
  /** Identifies the file: containers that get the same file have the same id. */
  readonly id: string;
  /** What supplies the file, such as `Secret lnd-tls`. */
  readonly source: string;
  readonly isReadOnly: boolean;
  /** Undefined if the source is not among the checked files. */
  readonly text?: string | undefined;
  /** Its key, if the source is a Secret or ConfigMap that is not among the checked files. */
  readonly key?: string | undefined;
  /** Its permission bits, if the checked files set them. */
  readonly mode?: number | undefined;
}

/** A path inside a mount whose source does not contain that file. */
export interface AbsentFile {
  readonly kind: "absent";
  /** Why the file is absent, such as `Secret lnd has no key password`. */
  readonly reason: string;
  readonly isReadOnly: boolean;
  /** Whether it is certainly missing, because nothing outside the checked files can add it. */
  readonly isCertain: boolean;
}

/** A path in a volume that containers can write to. */
export interface VolumeFile {
  readonly kind: "volume";
  /** Identifies the file: containers that see the same file have the same id. */
  readonly id: string;
  /** The volume's name in reports, such as `volume data`. */
  readonly source: string;
  /** Whether all replicas mount the same volume, rather than one each. */
  readonly isShared: boolean;
  /** Only a `temporary` volume is known to start empty. The others may get files from outside. */
  readonly lifetime: "temporary" | "persistent" | "host";
}

/** Where a path in a container comes from. */
export type FileMount = ProvidedFile | AbsentFile | VolumeFile;

/** Looks up an absolute path in a container's mounts. Returns undefined for a path in its image. */
export type LocateFile = (path: string) => FileMount | undefined;

/** Resolves `.`, `..` and repeated slashes in a path. */
export function cleanPath(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return (path.startsWith("/") ? "/" : "") + parts.join("/");
}

/** Resolves `path` against a folder, unless it is absolute. */
export const resolvePath = (folder: string, path: string) =>
  cleanPath(path.startsWith("/") ? path : `${folder}/${path}`);

export const baseName = (path: string) => path.slice(path.lastIndexOf("/") + 1);
