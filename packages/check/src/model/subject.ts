// A subject identifies a part of a deployment, as in `StatefulSet lnd, container lnd, readinessProbe`, or
// lists a cluster's workloads. Case ids in stored reports contain subjects, so their format is fixed.
const separator = ", ";
const lastSegment = new RegExp(`${separator}[^,]*$`);

/** Returns the subject of a cluster of workloads or services. */
export const joinOwners = (owners: readonly string[]) => owners.join(separator);

/** Lists the workloads or services in the subject of a cluster. */
export const splitOwners = (cluster: string) => cluster.split(separator);

/** Returns the workload or service of a container: `StatefulSet lnd` for `StatefulSet lnd, container lnd`. */
export const getOwnerName = (container: string) => container.split(separator)[0] ?? container;

/** Returns the subject that contains a part, such as the container of a probe. */
export const getParent = (part: string) => part.replace(lastSegment, "");

/** Returns whether a subject is `whole` or lies within it. */
export const isPartOf = (part: string, whole: string) =>
  part === whole || part.startsWith(whole + separator);
