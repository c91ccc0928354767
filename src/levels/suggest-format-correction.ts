/** Patterns for common unit spellings, in the same order as the canonical units below. */
const unitPatterns: Readonly<Record<string, readonly string[]>> = {
  duration: ['h|hours?|std|stunden?', 'm|mins?|minutes?|minuten?', 's|secs?|seconds?|sek|sekunden?'],
  size: ['tb', 'gb|g', 'mb|m'],
};
const canonicalUnits = { duration: ['h', 'm', 's'], size: ['', 'GB', 'MB'] } as const;
const unitFactors = { duration: 60, size: 1_024 } as const;

/**
 * Suggests a correction for a malformed duration, size or time of day, or returns null. For example, `1,5GB`
 * becomes `1536MB` and `9:00` becomes `09:00`.
 */
export function suggestFormatCorrection(format: string, found: string): string | null {
  const text = found.trim().toLowerCase();
  if (format === 'span') return /^\d+,\d+(?:ms|s|m|h|d)$/.test(text) ? text.replace(',', '.') : null;
  if (format === 'timeOfDay') {
    const [, hours, minutes = '00'] = /^(\d{1,2})(?:[:.]([0-5]\d))?(?: ?uhr)?$/.exec(text) ?? [];
    return hours === undefined || Number(hours) > 23 ? null : `${hours.padStart(2, '0')}:${minutes}`;
  }
  return format === 'duration' || format === 'size' ? inWholeUnits(format, text) : null;
}

function inWholeUnits(format: keyof typeof canonicalUnits, text: string): string | null {
  const [, whole = '', part = '', unit = ''] = /^(\d{1,6})(?:[.,](\d{1,2}))? ?([a-z]+)\.?$/.exec(text) ?? [];
  const index = (unitPatterns[format] ?? []).findIndex((pattern) =>
    new RegExp(`^(?:${pattern})$`).test(unit),
  );
  const name = canonicalUnits[format][index];
  if (name === undefined) return null;
  const count = Number(`${whole}.${part || '0'}`);
  if (Number.isInteger(count) && name !== '') return `${count}${name}`;
  const smaller = canonicalUnits[format][index + 1];
  if (smaller === undefined) return null;
  const factor = unitFactors[format];
  if (format === 'size') return `${Math.round(count * factor)}${smaller}`;
  const rest = Math.round((count - Math.floor(count)) * factor);
  return `${count < 1 ? '' : `${Math.floor(count)}${name}`}${rest}${smaller}`;
}
