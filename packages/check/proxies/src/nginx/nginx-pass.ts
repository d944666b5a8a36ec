import type { NginxDirective } from "./read-nginx.ts";

/** A `proxy_pass` or `grpc_pass` directive, with the variables in its target resolved. */
export interface NginxPass {
  readonly directive: NginxDirective;
  readonly kind: "http" | "grpc" | "stream";
  readonly isTls: boolean;
  /** The name of an upstream, or `host:port`. */
  readonly target: string;
  /** The URL scheme, such as `https://`. Empty if there is none. */
  readonly scheme: string;
  /** Alternative targets, if a variable can have several values. */
  readonly others: readonly string[];
  readonly upstream: NginxDirective | undefined;
  /** The part of a URL after the target. */
  readonly path: string;
}
