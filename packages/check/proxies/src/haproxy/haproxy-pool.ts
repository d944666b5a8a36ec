import type { ProxiedPool } from "@leaderlab/check-model";
import type { HaproxyServer } from "./haproxy-server.ts";
import type { HaproxySection } from "./read-haproxy.ts";

/** The pool of a `backend` or `listen` section. */
export interface HaproxyPool extends ProxiedPool {
  readonly section: HaproxySection;
  readonly mode: "tcp" | "http";
  readonly haproxyServers: readonly HaproxyServer[];
}
