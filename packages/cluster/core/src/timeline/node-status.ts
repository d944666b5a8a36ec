/** The status of a node's process. */
export type NodeStatus = "running" | "stopping" | "stopped" | "killed" | "exited";
