// A line-based diff of two texts.

/** Longer texts are not diffed, because the table would be too large. */
const MOST = 4_000;

/** The lines of `one` as [changed, line]: changed are those that `other` does not have in the same order. */
export function changedLines(one, other) {
  let start = 0;
  while (start < one.length && start < other.length && one[start] === other[start]) start++;
  let end = 0;
  while (end < one.length - start && end < other.length - start && one.at(-1 - end) === other.at(-1 - end)) end++;
  const kept = common(one.slice(start, one.length - end), other.slice(start, other.length - end));
  return one.map((line, index) => [index >= start && index < one.length - end && !kept.has(index - start), line]);
}

/** The indexes in `one` of a longest common subsequence. */
function common(one, other) {
  const kept = new Set();
  if (one.length > MOST || other.length > MOST) return kept;
  const width = other.length + 1;
  const lengths = new Uint16Array((one.length + 1) * width);
  for (let a = one.length - 1; a >= 0; a--) {
    for (let b = other.length - 1; b >= 0; b--) {
      lengths[a * width + b] = one[a] === other[b] ? lengths[(a + 1) * width + b + 1] + 1 : Math.max(lengths[(a + 1) * width + b], lengths[a * width + b + 1]);
    }
  }
  for (let a = 0, b = 0; a < one.length && b < other.length; ) {
    if (one[a] === other[b]) {
      kept.add(a++);
      b++;
    } else if (lengths[(a + 1) * width + b] >= lengths[a * width + b + 1]) a++;
    else b++;
  }
  return kept;
}
