import type { ProxiedPool } from "../../../model/deployment/proxied-pool.ts";
import type { HaproxyServer } from "./haproxy-server.ts";
import type { HaproxySection } from "./read-haproxy.ts";

/** The pool of a `backend` or `listen` section. */
export interface HaproxyPool extends ProxiedPool {
  readonly section: HaproxySection;
  readonly mode: "tcp" | "http";
  readonly haproxyServers: readonly HaproxyServer[];
}
