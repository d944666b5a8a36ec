import { visibleItems } from "../../src/view/lanes.ts";
import {
  describePayment,
  isAlreadyPaid,
  type PaymentView,
  paymentStatus,
} from "../../src/view/money-view.ts";
import { Label } from "../ui/label.tsx";
import type { Jump, LanePosition } from "./timeline-scale.ts";

/** The approximate width of a character. */
const characterWidth = 6.6;

/**
 * The payments lane. Each payment is a bar while it is in flight, followed by a dot if it settled or a
 * cross if it failed. Clicking a payment jumps to its end.
 */
export function PaymentMarks(
  props: LanePosition & { payments: readonly PaymentView[]; onJump: Jump },
) {
  const { payments, y, scale, onJump } = props;
  const { x, presentMs } = scale;
  const inRange = payments.filter(({ toMs = presentMs }) => toMs >= scale.fromMs);
  const visible = visibleItems(inRange, ({ fromMs }) => Math.max(fromMs, scale.fromMs), scale);
  return visible.map((payment, index) => {
    const { fromMs, toMs = presentMs } = payment;
    const status = paymentStatus(payment, presentMs);
    const isRepeat =
      status === "failed" && isAlreadyPaid(payment, payments.slice(0, payments.indexOf(payment)));
    // A refused repeat moves no money, so its caption has no amount.
    const caption = isRepeat
      ? "retry refused: already paid"
      : `${describePayment(payment)}${status === "settled" ? "" : `, ${status}`}`;
    const [start, end] = [x(fromMs), x(toMs)];
    const width = caption.length * characterWidth + 18;
    const captionX = end - start > width ? start : end;
    const hasRoom = captionX + width < x(visible[index + 1]?.fromMs ?? scale.toMs);
    return (
      // biome-ignore lint/a11y/noStaticElementInteractions: The arrow keys reach the same time.
      <g key={fromMs} class="payment-mark" onClick={() => onJump(toMs)}>
        <title>{caption}</title>
        <rect x={start} y={y} width={end - start < 2 ? 0 : end - start} height={20} rx={3} />
        {status === "settled" && <circle cx={end} cy={y + 10} r={5.5} />}
        {isRepeat && <circle cx={end} cy={y + 10} r={2.5} />}
        {status === "failed" && !isRepeat && (
          <path d={`M${end - 5} ${y + 5}l10 10m0 -10l-10 10`} class="mark bad-mark" />
        )}
        {hasRoom && <Label x={captionX + 11} y={y + 15} class="small" text={caption} />}
      </g>
    );
  });
}
