import { configTexts } from "../common/config-texts.ts";
import { humanBytes } from "../common/human-bytes.ts";
import type { Log } from "../common/log.ts";

const recommendedRequestBytes = 10 * 1024 ** 2;

/** Requests may be larger than etcd recommends. Mirrors: etcd server/etcdserver bootstrap. */
export function warnOfRequestLimit(bytes: number, log: Log): void {
  if (bytes <= recommendedRequestBytes) return;
  log("warn", configTexts.requestLimit, {
    "max-request-bytes": bytes,
    "max-request-size": humanBytes(bytes),
    "recommended-request-bytes": recommendedRequestBytes,
    "recommended-request-size": humanBytes(recommendedRequestBytes),
  });
}

const defaultQuotaBytes = 2 * 1024 ** 3;
const largestQuotaBytes = 8 * 1024 ** 3;

/**
 * The quota is larger than etcd recommends, or than what Node's heap has room for; `bytes` is as configured, and 0 the
 * default. Mirrors: etcd server/storage NewBackendQuota.
 */
export function warnOfQuota(bytes: number, effectiveBytes: number, log: Log): void {
  if (bytes > largestQuotaBytes) {
    log("warn", configTexts.quotaLimit, {
      "quota-name": "v3-applier",
      "quota-size-bytes": bytes,
      "quota-size": humanBytes(bytes),
      "quota-maximum-size-bytes": largestQuotaBytes,
      "quota-maximum-size": humanBytes(largestQuotaBytes),
    });
  }
  if ((bytes || defaultQuotaBytes) <= effectiveBytes) return;
  log("warn", configTexts.quotaBeyondHeap, {
    "quota-size-bytes": effectiveBytes,
    "quota-size": humanBytes(effectiveBytes),
  });
}

/**
 * Buffers log messages until the start has succeeded: etcd opens its ports first. A wait for the data directory begins
 * when they are known to be free.
 */
export function holdBack(log: Log): { readonly log: Log; release(): void } {
  const waiting: Parameters<Log>[] = [];
  let isReleased = false;
  const release = () => {
    isReleased = true;
    for (const line of waiting.splice(0)) log(...line);
  };
  return {
    log: (...line) => {
      waiting.push(line);
      if (isReleased || line[1] === configTexts.waitingForOwner) release();
    },
    release,
  };
}
