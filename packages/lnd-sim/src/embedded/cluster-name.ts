/**
 * The name of a cluster on a lab's Lightning network. It refers to whichever node is the leader.
 */
export const clusterName = "lnd";
