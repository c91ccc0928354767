import { z } from 'zod';
import { DAY_MS } from '#kernel';
import { timeOfDayPattern } from '#levels';

/** Matches a scenario time span such as `2.4s`, `10m`, `1.5h`, `250ms` or `2d`. */
const timeSpanPattern = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/;

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: DAY_MS };

/** Converts a string that matches `timeSpanPattern` to whole milliseconds. */
export function timeSpanToMs(text: string): number {
  const [, count = '0', unit = 'ms'] = timeSpanPattern.exec(text) ?? [];
  return Math.round(Number(count) * (unitMs[unit] ?? 1));
}

export const optionalSpanToMs = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : timeSpanToMs(text);

/** Formats a time span in scenario syntax, preferring the largest unit that divides it evenly. */
export function formatTimeSpan(ms: number): string {
  const units: readonly string[] = ['d', 'h', 'm', 's'];
  const unit = units.find((each) => ms !== 0 && ms % (unitMs[each] ?? 1) === 0);
  if (unit !== undefined) return `${ms / (unitMs[unit] ?? 1)}${unit}`;
  return ms >= 1_000 ? `${ms / 1_000}s` : `${ms}ms`;
}

/** A size with a unit. Like durations, scenario sizes can have a fraction, as in `1.5GB`. */
const scenarioSizePattern = /^(\d{1,6}(?:\.\d+)?)(MB|GB)$/;

/** Converts a string that matches `scenarioSizePattern` to whole megabytes. */
export function scenarioSizeToMb(text: string): number {
  const [, count = '0', unit = 'MB'] = scenarioSizePattern.exec(text) ?? [];
  return Math.round(Number(count) * (unit === 'GB' ? 1_024 : 1));
}

export const nameSchema = z.string().min(1);
export const namesSchema = z.array(nameSchema);
/** A LUN, identified by its disk number or by the name of its Physical Disk resource. */
export const lunSchema = z.union([z.number().int().min(1), nameSchema]);
export const countSchema = z.number().int().min(0);
export const spanSchema = z.string().regex(timeSpanPattern, 'span');
export const clockSchema = z.string().regex(timeOfDayPattern, 'timeOfDay');
export const sizeSchema = z.string().regex(scenarioSizePattern, 'size');

/** The expected result of a test, or an expected number. */
export const isSchema = z.union([z.boolean(), z.number()]);
/** The bounds of an expected number. */
export const boundFields = { atMost: z.number(), atLeast: z.number() };
