/** Aliases for names that earlier releases exported. */
export type {
  /** @deprecated Use `EtcdExit`. */
  EtcdExit as EtcdEnding,
} from "./command/run-etcd.ts";
