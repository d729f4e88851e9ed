// The ratio of two series of paired measurements.

/** Student's t for a two-sided 95 % interval, to within 1 %. */
const t95 = freedom => [12.71, 4.3, 3.18, 2.78][freedom - 1] ?? 1.96 + 2.37 / freedom + 3.3 / freedom ** 2;
const total = (pairs, side) => pairs.reduce ((sum, pair) => sum + pair[side], 0);

/**
 * The ratio of the sums of two or more pairs [ours, theirs], with its 95 % confidence interval. Unlike a median of
 * ratios, it counts a rare stall at its full cost.
 */
export function ratioOf (pairs) {
  const ratio = total (pairs, 0) / total (pairs, 1), count = pairs.length;
  const variance = pairs.reduce ((sum, [ours, theirs]) => sum + (ours - ratio * theirs) ** 2, 0) / (count - 1);
  const margin = t95 (count - 1) * Math.sqrt (variance * count) / total (pairs, 1);
  return { ratio, low: Math.max (0, ratio - margin), high: ratio + margin };
}
