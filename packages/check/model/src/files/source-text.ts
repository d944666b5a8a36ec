/** A file to check. */
export interface SourceText {
  /** The path as the user gave it. It appears in positions. */
  readonly file: string;
  readonly text: string;
  /** The encoding that the file's byte order mark names, if it has one. `text` does not include the mark. */
  readonly bom?: "utf-8" | "utf-16le" | "utf-16be";
  /** Whether this text is part of another file, such as an entry of a ConfigMap. Default: false. */
  readonly isEmbedded?: boolean;
  /** Whether this text is embedded in another file that mentions lnd. */
  readonly isInLndsFile?: boolean;
  /** Whether it was found by scanning a folder. Such a file is skipped unless it deploys or probes lnd. */
  readonly isInFolder?: boolean;
  /** The number of folders between the folder that is checked and this file. Default: 0. */
  readonly depth?: number;
  /** The files from which helm, kustomize or compose produced this text. Findings point into them. */
  readonly renderedFrom?: readonly SourceText[];
}

/** Returns a new version of a file's text as it is saved: with a byte order mark if the file has one. */
export function restoreBom({ bom }: SourceText, text: string): string {
  return bom === undefined ? text : `\ufeff${text}`;
}
