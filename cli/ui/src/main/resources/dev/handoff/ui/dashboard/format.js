/** Parses and formats times and durations. */

/**
 * Parses an ISO 8601 duration such as PT1M2.5S into milliseconds. Returns 0 if it is missing or
 * malformed.
 */
export function parseMillis(iso) {
  const found = /^PT(?:([\d.]+)H)?(?:([\d.]+)M)?(?:([\d.]+)S)?$/.exec(iso ?? "");
  const [, h = 0, m = 0, s = 0] = found ?? [];
  return Math.round(((+h * 60 + +m) * 60 + +s) * 1000);
}

/** Parses an ISO 8601 timestamp into milliseconds since the epoch. */
export const parseTime = (iso) => Date.parse(iso);

/** Formats a duration in the same way as the Java class TimeText. */
export function formatDuration(ms) {
  if (ms < 1000) return ms < 1 ? "0 s" : `${Math.floor(ms)} ms`;
  if (ms < 10_000) return `${Math.floor(ms / 100) / 10} s`;
  const [s, min, h, d] = [1000, 60_000, 3_600_000, 86_400_000].map((unit) => Math.floor(ms / unit));
  const formatTwoUnits = (count, unit, rest, smaller) => `${count} ${unit}${count < 10 && rest ? ` ${rest} ${smaller}` : ""}`;
  if (s < 100) return `${s} s`;
  if (min < 100) return formatTwoUnits(min, "min", s % 60, "s");
  return h < 48 ? formatTwoUnits(h, "h", min % 60, "min") : formatTwoUnits(d, "d", h % 24, "h");
}

export function formatAge(ms) {
  return ms < 1500 ? "just now" : `${formatDuration(ms < 120_000 ? Math.round(ms / 1000) * 1000 : ms)} ago`;
}

// Show all times in UTC, because the texts of alerts, the status and the journal contain UTC times.
const createFormat = (fields) => new Intl.DateTimeFormat("en-GB", {...fields, timeZone: "UTC"});
const TIME_FORMAT = createFormat({hour: "2-digit", minute: "2-digit", second: "2-digit"});
const HOUR_MINUTE_FORMAT = createFormat({hour: "2-digit", minute: "2-digit"});
const WEEKDAY_FORMAT = createFormat({weekday: "short"});
const DATE_FORMAT = createFormat({dateStyle: "short"});

export const formatTime = (ms) => TIME_FORMAT.format(ms);
export const formatHourMinute = (ms) => HOUR_MINUTE_FORMAT.format(ms);

/** Formats a time of day. If the time is not today, adds the weekday and omits the seconds. */
export const formatTimestamp = (ms, now) => DATE_FORMAT.format(ms) === DATE_FORMAT.format(now)
  ? formatTime(ms) : `${WEEKDAY_FORMAT.format(ms)} ${formatHourMinute(ms)}`;
