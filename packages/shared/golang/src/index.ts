export { Crc32c, crc32c } from "./crc32c.ts";
export { parseGoBase64 } from "./go-base64.ts";
export { formatGoDuration, formatGoMs, parseGoDuration, toMs } from "./go-duration.ts";
export { parseGoHex } from "./go-hex.ts";
export { splitGoHostPort } from "./go-host-port.ts";
export {
  formatGoFloat,
  type GoIntegerKind,
  GoNumberError,
  goFlagReason,
  parseGoBool,
  parseGoFloat,
  parseGoInteger,
} from "./go-number.ts";
export { goCleanPath, goDirOfPath, goJoinPath } from "./go-path.ts";
export { GoValueError, goQuote, goTimeQuote, goTrimSpace, goUnquote } from "./go-quote.ts";
export {
  goDialError,
  goErrorReason,
  goFileError,
  goListenError,
  goReadError,
} from "./go-system-error.ts";
export { goTexts } from "./go-texts.ts";
export { goHandshakeError } from "./go-tls-error.ts";
export { parseGoUrl } from "./go-url.ts";
export {
  type Distribution,
  type Labels,
  type MetricFamily,
  type Sample,
  singleMetric,
} from "./metric-family.ts";
export { metricsContentType, renderMetrics } from "./render-metrics.ts";
