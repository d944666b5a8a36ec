import { configTexts } from "../common/config-texts.ts";
import { humanBytes } from "../common/human-bytes.ts";
import type { Log } from "../common/log.ts";

const recommendedRequestBytes = 10 * 1024 ** 2;

/**
 * Warns if --max-request-bytes exceeds what etcd recommends. Mirrors: etcd server/etcdserver
 * bootstrap.
 */
export function warnAboutRequestLimit(bytes: number, log: Log): void {
  if (bytes <= recommendedRequestBytes) return;
  log("warn", configTexts.requestLimit, {
    "max-request-bytes": bytes,
    "max-request-size": humanBytes(bytes),
    "recommended-request-bytes": recommendedRequestBytes,
    "recommended-request-size": humanBytes(recommendedRequestBytes),
  });
}

const defaultQuotaBytes = 2 * 1024 ** 3;
const maxQuotaBytes = 8 * 1024 ** 3;

/**
 * Warns if the quota exceeds etcd's maximum, or what fits in Node's heap. `bytes` is the configured
 * quota, where 0 means the default. Mirrors: etcd server/storage NewBackendQuota.
 */
export function warnAboutQuota(bytes: number, effectiveBytes: number, log: Log): void {
  if (bytes > maxQuotaBytes) {
    log("warn", configTexts.quotaLimit, {
      "quota-name": "v3-applier",
      "quota-size-bytes": bytes,
      "quota-size": humanBytes(bytes),
      "quota-maximum-size-bytes": maxQuotaBytes,
      "quota-maximum-size": humanBytes(maxQuotaBytes),
    });
  }
  if ((bytes || defaultQuotaBytes) <= effectiveBytes) return;
  log("warn", configTexts.quotaExceedsHeap, {
    "quota-size-bytes": effectiveBytes,
    "quota-size": humanBytes(effectiveBytes),
  });
}

/**
 * Buffers log lines until `release` is called. This matches etcd, which logs these lines only after
 * it has bound its ports. The buffer is also flushed when startup begins to wait for the data
 * directory lock.
 */
export function bufferLog(log: Log): { readonly log: Log; release(): void } {
  const buffered: Parameters<Log>[] = [];
  let isReleased = false;
  const release = () => {
    isReleased = true;
    for (const line of buffered.splice(0)) log(...line);
  };
  return {
    log: (...line) => {
      buffered.push(line);
      if (isReleased || line[1] === configTexts.waitingForOwner) release();
    },
    release,
  };
}
