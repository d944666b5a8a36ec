/** A file that is checked. */
export interface SourceText {
  /** As the user named it; appears in positions. */
  readonly file: string;
  readonly text: string;
  /** Whether the file was UTF-16, which only YAML readers accept; default false. */
  readonly isUtf16?: boolean;
  /** Whether the file around it is about lnd. */
  readonly isInLndsFile?: boolean;
}
