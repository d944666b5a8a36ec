/**
 * Returns the shortest lease TTL that etcd grants: 1.5 election timeouts, rounded up to whole
 * seconds. Mirrors: etcd server/etcdserver NewServer.
 */
export function computeMinLeaseTtl(heartbeatMs = 100, electionTimeoutMs = 1000): number {
  const electionTicks = Math.trunc(electionTimeoutMs / heartbeatMs);
  return Math.ceil((Math.trunc((3 * electionTicks) / 2) * heartbeatMs) / 1000);
}
