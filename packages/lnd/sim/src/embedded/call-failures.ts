/** Recognizes failed payments in responses, and chooses which failed calls to keep. */

/** The fields in which lnd's payment methods report a failure. */
interface PaymentResponse {
  readonly status?: unknown;
  readonly failure_reason?: unknown;
  readonly failure?: { readonly code?: unknown } | null;
  readonly payment_error?: unknown;
  readonly state?: unknown;
}

/** The methods that send or follow one payment at a time. */
const paymentMethods = /\.((Send|Track)Payment|SendToRoute)(V2|Sync)?$/;

/** Returns why a payment failed, if a response of `method` says so. gRPC's status is OK even then. */
export function readPaymentFailure(method: string, response: PaymentResponse): string | undefined {
  if (!paymentMethods.test(method)) return undefined;
  const { status, failure_reason: reason, failure, payment_error: error, state } = response;
  if (status === "FAILED" || failure) return String(reason ?? failure?.code ?? status);
  if (error) return String(error);
  return String(state).startsWith("FAILED") ? String(state) : undefined;
}

interface FailedCall {
  readonly id: number;
  readonly method: string;
  readonly failure?: string;
}

/**
 * Returns at most `limit` calls, oldest first. It drops the oldest of those that repeat the most, so
 * an app that polls a failing method displaces only its own polls.
 */
export function dropRepeats<T extends FailedCall>(calls: readonly T[], limit: number): T[] {
  const counts = new Map<string, number>();
  const ranked = calls
    .toSorted((a, b) => b.id - a.id)
    .map((call) => {
      const key = `${call.method} ${call.failure}`;
      const rank = counts.get(key) ?? 0;
      counts.set(key, rank + 1);
      return { call, rank };
    });
  return ranked
    .sort((a, b) => a.rank - b.rank)
    .slice(0, limit)
    .map(({ call }) => call)
    .sort((a, b) => a.id - b.id);
}
