/** Rules for the arguments that several functions of this package take. */
import { is } from "@leaderlab/options";

export const clientRule = is.objectWith("an etcd client, such as one from createEtcd3Client()");

export const sessionRule = is.matching(
  "a session from openSession()",
  (value) => typeof value === "object" && value !== null && "client" in value && "lease" in value,
);

/** Validates a signal that the caller may leave out. */
export function checkSignal(method: string, signal: AbortSignal | undefined): void {
  if (signal !== undefined && signal !== null) is.signal(signal, `${method}: the signal`);
}
