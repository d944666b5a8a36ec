/** A panic that lnd does not recover from. Its deferred cleanups still run, and it exits with code 2. */
export class GoPanic extends Error {
  override readonly name = "GoPanic";
}
