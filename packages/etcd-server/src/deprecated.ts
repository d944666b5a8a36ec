/** Names of earlier releases; they keep working. */
export type {
  /** @deprecated Use `EtcdExit`. */
  EtcdExit as EtcdEnding,
} from "./command/run-etcd.ts";
