/**
 * The name by which a lab's Lightning network addresses the cluster. It resolves to the current
 * leader.
 */
export const clusterName = "lnd";
