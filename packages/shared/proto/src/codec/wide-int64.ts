/** A direct-mapped cache, indexed by the low bits. Every keep-alive repeats its lease id. */
const recentInt64s = new Array<{ low: number; high: number; digits: string } | undefined>(1024);

/** Formats an int64 that does not fit in a double, avoiding BigInt arithmetic for recent values. */
export function formatWideInt64(low: number, high: number): string {
  const slot = low % recentInt64s.length;
  const recent = recentInt64s[slot];
  if (recent?.low === low && recent.high === high) return recent.digits;
  const digits = BigInt.asIntN(64, (BigInt(high) << 32n) | BigInt(low)).toString();
  recentInt64s[slot] = { low, high, digits };
  return digits;
}
