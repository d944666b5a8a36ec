import { type Row, ratioOf } from "./performance-page.ts";

const width = 760;
const labelWidth = 440;
const rowHeight = 24;
const top = 34;
/** Bars are clipped at this ratio. */
const mostTimes = 2.5;

/**
 * Draws the ratios as an SVG bar chart. Time and memory ratios are inverted, so a bar that crosses
 * the line always means that our etcd is better.
 */
export function drawRatios(rows: readonly Row[]): string {
  const bars = rows.flatMap((row) => {
    const ratio = ratioOf(row);
    if (ratio === undefined) return [];
    return [{ words: row.words, times: row.unit === "per second" ? ratio : 1 / ratio }];
  });
  const height = top + bars.length * rowHeight + 8;
  const scale = (width - labelWidth - 60) / mostTimes;
  const x = (times: number) => labelWidth + Math.min(times, mostTimes) * scale;
  const drawn = bars.map(({ words, times }, index) => {
    const y = top + index * rowHeight;
    const color = times >= 1 ? "#2f855a" : "#b7791f";
    return `<text x="${labelWidth - 10}" y="${y + 14}" text-anchor="end">${escapeXml(words)}</text>
<rect x="${labelWidth}" y="${y + 2}" width="${(x(times) - labelWidth).toFixed(1)}" height="16" rx="2" fill="${color}"/>
<text x="${(x(times) + 6).toFixed(1)}" y="${y + 14}">${times.toFixed(2)} ×</text>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-family="system-ui, sans-serif" font-size="12" fill="#718096">
<title>Our etcd beside the real one, which is 1 ×</title>
<text x="${x(1)}" y="16" text-anchor="middle">the real etcd</text>
${drawn.join("\n")}
<path d="M${x(1)} 22V${height - 4}" stroke="#718096" stroke-dasharray="3 3"/>
</svg>
`;
}

function escapeXml(text: string): string {
  return text.replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
