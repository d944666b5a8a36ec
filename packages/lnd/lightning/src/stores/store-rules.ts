/**
 * Every difference that an app can see between lnd's two stores for invoices and payments. The
 * stories `key-value` and `native-sql` hold these to recordings of real lnd.
 */
import { hasChange, type LndConfig, LndError, type LndRelease } from "@leaderlab/lnd-node";

/** How a store of invoices behaves. */
export interface InvoiceStoreRules {
  /**
   * Whether settlements are replayed by add index instead of settle index. AMP payments then come
   * last, and each has its settle index and date in the invoice's own fields too.
   */
  readonly replaysByCreation: boolean;
  /** Whether a replay from the add index of a deleted invoice leaves out the next invoice. */
  readonly skipsAfterDeletedIndex: boolean;
  /** Whether an invoice that is refused as a duplicate uses up an add index. */
  readonly duplicateUsesIndex: boolean;
  /** Whether a keysend or AMP HTLC tries to add its invoice even if that exists. */
  readonly addsForEveryHtlc: boolean;
  /**
   * Whether each HTLC of an AMP payment uses up a settle index. The first is stored, but the
   * notification has the last.
   */
  readonly numbersEachAmpHtlc: boolean;
  /** Whether an AMP payment's amount is 0 in a lookup that leaves out its HTLCs. */
  readonly sumsAmpFromHtlcs: boolean;
  /** Whether a lookup has an error of its own until the first invoice has been added. */
  readonly reportsNoInvoices: boolean;
  /** Whether an offset of 2^63 or more counts as negative. */
  readonly hasSignedOffsets: boolean;
  /** Throws an `LndError` if the store cannot hold an invoice's memo. */
  checkMemo(memo: string, hash: string): void;
}

/** How a store of payments behaves. */
export interface PaymentStoreRules {
  /** Whether a payment that is refused as a duplicate uses up an index. */
  readonly duplicateUsesIndex: boolean;
  /** How many indexes a process reserves at a time. The next process skips the unused ones. */
  readonly indexBlockSize: number;
  /** Whether `creation_date_end` includes the whole second, instead of only its first instant. */
  readonly includesEndSecond: boolean;
  /** Whether `omit_hops` has an effect. Fees are computed from the hops, so they are then 0. */
  readonly omitsHops: boolean;
  /** Whether an offset of 2^63 or more counts as negative. */
  readonly hasSignedOffsets: boolean;
  /** Throws an `LndError` if a list that is not reversed cannot start at this offset. */
  checkOffset(offset: bigint): void;
  /** Returns the store's message for an error, given that of the key-value store. */
  describeError(error: LndError, hash: string): string;
}

export const keyValueInvoices: InvoiceStoreRules = {
  replaysByCreation: false,
  skipsAfterDeletedIndex: true,
  duplicateUsesIndex: false,
  addsForEveryHtlc: false,
  numbersEachAmpHtlc: false,
  sumsAmpFromHtlcs: false,
  reportsNoInvoices: true,
  hasSignedOffsets: false,
  checkMemo() {},
};

const nativeSqlInvoices = (release: LndRelease): InvoiceStoreRules => ({
  replaysByCreation: true,
  skipsAfterDeletedIndex: false,
  duplicateUsesIndex: true,
  addsForEveryHtlc: !hasChange(release, "spontaneousIndexes"),
  numbersEachAmpHtlc: true,
  sumsAmpFromHtlcs: true,
  reportsNoInvoices: false,
  hasSignedOffsets: true,
  checkMemo(memo, hash) {
    if (!memo.includes("\0")) return;
    throw new LndError(
      "refusedValue",
      `unable to add invoice(${hash}): unknown postgres error: ERROR: invalid byte sequence for encoding "UTF8": 0x00 (SQLSTATE 22021)`,
    );
  },
});

export const keyValuePayments: PaymentStoreRules = {
  duplicateUsesIndex: true,
  indexBlockSize: 1000,
  includesEndSecond: true,
  omitsHops: false,
  hasSignedOffsets: false,
  checkOffset() {},
  describeError: ({ message }) => message,
};

const notInitializable = "failed to initialize payment: payment is not initializable";
const notRegistrable = "failed to register attempt: htlc attempt not registrable";
const notVerified = "failed to register attempt: failed to verify attempt";

/** What the SQL store puts before the messages that both stores have. */
const errorPrefixes: Partial<Record<LndError["reason"], string>> = {
  alreadyPaid: notInitializable,
  paymentInFlight: notInitializable,
  paymentHasSettled: notRegistrable,
  paymentHasFailed: notRegistrable,
  paymentNotInParts: notVerified,
  partAddressMismatch: notVerified,
  partTotalMismatch: notVerified,
  partWithoutAddress: notVerified,
  partsExceedAmount: notVerified,
};

/** Returns the error text for a cursor that overflows int4. Mirrors: pgx 5, and pgx 4 before lnd 0.21.5. */
function describeOverflow(cursor: bigint, release: LndRelease): string {
  if (!hasChange(release, "offsetRangeText"))
    return `${cursor} is greater than maximum value for Int4`;
  const format = "into binary format for int4 (OID 23)";
  const bound = cursor < 0n ? "less than minimum" : "greater than maximum";
  return `failed to encode args[0]: unable to encode sql.NullInt64{Int64:${cursor}, Valid:true} ${format}: unable to encode ${cursor} ${format}: ${cursor} is ${bound} value for int4`;
}

const nativeSqlPayments = (release: LndRelease): PaymentStoreRules => ({
  duplicateUsesIndex: false,
  indexBlockSize: 1,
  includesEndSecond: false,
  omitsHops: true,
  hasSignedOffsets: true,
  checkOffset(offset) {
    const cursor = BigInt.asIntN(64, offset);
    if (cursor === BigInt.asIntN(32, cursor)) return;
    throw new LndError(
      "refusedValue",
      `failed to query payments: failed to fetch page with cursor ${cursor}: ${describeOverflow(cursor, release)}`,
    );
  },
  describeError({ reason, message }, hash) {
    const notDeleted = `failed to delete failed attempts for payment ${hash}`;
    if (reason === "nonBucketElement")
      return `${notDeleted}: ${new LndError("paymentNotInitiated").message}`;
    if (reason === "deleteInFlight")
      return `${notDeleted}: payment ${hash} cannot be deleted: ${new LndError("paymentInFlight").message}`;
    const prefix = errorPrefixes[reason];
    return prefix === undefined ? message : `${prefix}: ${message}`;
  },
});

/**
 * Returns the rules of a node's stores. They depend only on `--db.use-native-sql` and the release,
 * and not on the database that holds the data. The graph has an SQL store only since 0.20, and
 * payments since 0.21.
 */
export function selectStoreRules({ db, release }: Pick<LndConfig, "db" | "release">) {
  const isNative = db.postgres.usesNativeSql === true;
  return {
    invoices: isNative ? nativeSqlInvoices(release) : keyValueInvoices,
    payments:
      isNative && hasChange(release, "migrations21")
        ? nativeSqlPayments(release)
        : keyValuePayments,
    /** Creates the error for a channel that is not in the graph. `point` is set if the caller named one. */
    createEdgeError(point?: string): LndError {
      if (isNative && hasChange(release, "migrations20")) {
        const subject = hasChange(release, "migrations22") ? "preferred channel" : "channel";
        return new LndError("sqlEdgeNotFound", subject);
      }
      return point ? new LndError("edgeAtPointNotFound", point) : new LndError("edgeNotFound");
    },
  };
}
