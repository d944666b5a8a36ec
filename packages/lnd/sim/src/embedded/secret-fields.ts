import { isSecretName } from "@leaderlab/secrets";

/** Middleware messages contain macaroons too, in metadata and in encoded messages. */
const middlewareFields = new Set(["metadata_pairs", "request", "response", "feedback"]);

/** Fields that hold passwords, seeds, keys or macaroons. Recorded calls never contain them. */
export const secretFields = {
  // Despite its name, `stream_auth` holds only a method's path.
  has: (name: string) =>
    middlewareFields.has(name) || (name !== "stream_auth" && isSecretName(name)),
};
