/** The etcd version whose behaviour is simulated. */
export const version = "3.6.16";
