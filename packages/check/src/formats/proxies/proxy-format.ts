import type { ProxiedPool } from "../../model/deployment/proxied-pool.ts";
import type { FileKind } from "../../model/file-kind.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { Notice, Position } from "../../model/finding.ts";
import type { ProxyEngine } from "../../play/proxies/proxy-engine.ts";
import type { GenerateOptions } from "../generate/generate-options.ts";

/** What a configuration says. */
export interface ProxyConfig {
  readonly pools: readonly ProxiedPool[];
  /** Where it includes other files, which are not read. */
  readonly included?: readonly Position[];
  readonly notices?: readonly Notice[];
}

/**
 * Everything about one proxy: how its configuration is recognised, read, started and generated. Another proxy is
 * another folder with such an object, and a row in `proxy-formats.ts`.
 */
export interface ProxyFormat extends Omit<FileKind, "read"> {
  /** Files with such a name are its configurations, whatever they contain. */
  readonly fileNames?: RegExp;
  /** The common formats that it is written in; none for a language of its own. */
  readonly extensions?: readonly ("yaml" | "json" | "toml")[];
  /** Reads a configuration. Throws a SourceError. */
  read(source: SourceText): ProxyConfig;
  /** Writes a reference configuration. */
  generate(options: GenerateOptions): string;
  /** How it is started here; without it, its configurations are only read. */
  readonly engine?: ProxyEngine;
}

/** A proxy's configuration as a kind of file. */
export function proxyKind({ name, recognises, read }: ProxyFormat): FileKind {
  return {
    name,
    recognises,
    read(source) {
      const { pools, included = [], notices = [] } = read(source);
      const message = "included files are not read: check them too";
      const unread = included.map((position) => ({ message, position }));
      return { containers: [], pools, notices: [...unread, ...notices] };
    },
  };
}
