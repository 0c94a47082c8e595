// Caches and merges the traffic history of brokers.

const SUMS = ['records_in', 'bytes_in', 'bytes_out', 'log_bytes'];
const WORST = ['produce_p99_ms', 'fetch_p99_ms', 'flush_p99_ms'];

const HOUR_MS = 3_600_000;
const KEPT_MS = { hour: HOUR_MS, day: 24 * HOUR_MS };

/** The last response, by broker and range. A broker keeps its history in memory and loses it on restart. */
const answered = new Map();

/** Appends a broker's current history to the points that it reported before a restart. */
export function remember(broker, range, now) {
  const key = `${broker} ${range}`;
  const before = answered.get(key);
  const first = now.series.time_ms[0] ?? Infinity;
  const from = (now.series.time_ms.at(-1) ?? Date.now()) - KEPT_MS[range];
  const kept = before?.series.time_ms.flatMap((ms, index) => (ms < first && ms >= from ? [index] : [])) ?? [];
  const series = Object.fromEntries(Object.entries(now.series).map(([name, values]) => [name, [...kept.map((index) => before.series[name][index]), ...values]]));
  const all = { ...now, series };
  answered.set(key, all);
  return all;
}

/** The cached history of a broker, for use while it is down. */
export const recall = (broker, range) => answered.get(`${broker} ${range}`);

/**
 * Merges the series of several brokers onto one time axis: rates are summed, and latencies are the maximum. Brokers sample at
 * different times, so points are bucketed by interval, and a broker without a point in a bucket is omitted from it. The newest
 * bucket is dropped until all brokers have reported, because it would otherwise look like a drop in load.
 *
 * @param speaking the number of brokers that are still reporting
 */
export function merge(histories, speaking = histories.length) {
  if (histories.length === 1) return histories[0].series;
  const steps = new Map();
  for (const { interval_ms: step, series } of histories) {
    series.time_ms.forEach((ms, index) => {
      const at = Math.floor(ms / step) * step;
      const point = steps.get(at) ?? { brokers: 0 };
      point.brokers += 1;
      for (const name of SUMS) point[name] = (point[name] ?? 0) + (series[name][index] ?? 0);
      for (const name of WORST) point[name] = Math.max(point[name] ?? 0, series[name][index] ?? 0);
      steps.set(at, point);
    });
  }
  const times = [...steps.keys()].sort((one, other) => one - other);
  if (times.length > 1 && steps.get(times.at(-1)).brokers < speaking) times.pop();
  const merged = { time_ms: times };
  for (const name of [...SUMS, ...WORST]) merged[name] = times.map((at) => steps.get(at)[name]);
  return merged;
}
