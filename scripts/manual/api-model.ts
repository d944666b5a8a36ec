/** An entry point of the package, as the API reference shows it. Texts are Markdown. */
export interface ApiModule {
  /** Such as `leaderlab/cluster/memory`. */
  readonly name: string;
  readonly comment: string;
  readonly exports: readonly ApiExport[];
  /** The exports that another entry point documents. */
  readonly shared: readonly { readonly name: string; readonly module: string }[];
}

/** An exported name, or a member of one. */
export interface ApiItem {
  readonly name: string;
  /** One declaration for each overload. */
  readonly signatures: readonly string[];
  readonly comment: string;
}

export interface ApiExport extends ApiItem {
  readonly kind: "function" | "class" | "constant" | "type";
  readonly members: readonly ApiItem[];
}
