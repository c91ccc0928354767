import type { World } from '#domain';
import { clockOffset, findNodeByName, getGenerationRules } from '#domain/selectors';
import { DAY_MS } from '#kernel';
import { DAY_ZERO_OFFSET } from '../../calendar.ts';
import { createError, notSimulated } from '../messages.ts';
import { DayOfWeek } from './enumerations.ts';
import type { PsDate, PsTimeSpan } from './values.ts';

export const unitsMs = {
  Days: DAY_MS,
  Hours: 3_600_000,
  Minutes: 60_000,
  Seconds: 1_000,
  Milliseconds: 1,
};
const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
);
const WEEKDAYS = Object.values(DayOfWeek);

/** Returns the days from January 1, 1970 to the first of a month. The months of a year count from March here. */
function countDays(year: number, month: number): number {
  const months = year * 12 + month - 3;
  const years = Math.floor(months / 12);
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return years * 365 + leapDays + Math.floor((153 * (months - years * 12) + 2) / 5) - 719_468;
}

export function createDate(ms: number): PsDate {
  if (!(ms >= countDays(1, 1) * unitsMs.Days && ms < countDays(10_000, 1) * unitsMs.Days))
    throw createError('outOfRange');
  return { kind: 'date', ms: Math.round(ms) };
}

export const createSpan = (ms: number): PsTimeSpan => ({ kind: 'span', ms: Math.round(ms) });

/** Converts a simulated time to a date. */
export const toDate = (world: World, at: number): PsDate =>
  createDate(
    (countDays(getGenerationRules(world).calendarYear, 1) + DAY_ZERO_OFFSET) * unitsMs.Days +
      world.startsAtMs +
      at,
  );

/** Reads a computer's clock. */
export function getLocalTime(world: World, computer: string): PsDate {
  const node = findNodeByName(world, computer);
  return toDate(world, world.now + (node === undefined ? 0 : clockOffset(node)));
}

export function splitDate({ ms }: PsDate) {
  const days = Math.floor(ms / unitsMs.Days);
  let months = 1970 * 12 + Math.floor(days / 30.436_875) + 1;
  while (countDays(0, months + 1) > days) months -= 1;
  const time = splitSpan(createSpan(ms - days * unitsMs.Days));
  return {
    Year: Math.floor(months / 12),
    Month: (months % 12) + 1,
    Day: days - countDays(0, months + 1) + 1,
    Hour: time.Hours,
    Minute: time.Minutes,
    Second: time.Seconds,
    Millisecond: time.Milliseconds,
    DayOfWeek: WEEKDAYS[((days % 7) + 11) % 7] ?? DayOfWeek.Sunday,
  };
}

export const splitSpan = ({ ms }: PsTimeSpan) => ({
  Days: Math.trunc(ms / unitsMs.Days),
  Hours: Math.trunc(ms / unitsMs.Hours) % 24,
  Minutes: Math.trunc(ms / unitsMs.Minutes) % 60,
  Seconds: Math.trunc(ms / unitsMs.Seconds) % 60,
  Milliseconds: ms % 1_000,
});

const pad = (value: number, length = 2): string => String(Math.abs(value)).padStart(length, '0');

export function formatSpan(span: PsTimeSpan): string {
  const { Days, Hours, Minutes, Seconds, Milliseconds } = splitSpan(span);
  const [days, fraction] = [
    Days ? `${Math.abs(Days)}.` : '',
    Milliseconds ? `.${pad(Milliseconds, 3)}0000` : '',
  ];
  return `${span.ms < 0 ? '-' : ''}${days}${pad(Hours)}:${pad(Minutes)}:${pad(Seconds)}${fraction}`;
}

/** The standard formats of .NET for US English. */
const standardFormats = new Map(
  Object.entries({
    d: 'M/d/yyyy',
    D: 'dddd, MMMM d, yyyy',
    F: 'dddd, MMMM d, yyyy h:mm:ss tt',
    g: 'M/d/yyyy h:mm tt',
    G: 'M/d/yyyy h:mm:ss tt',
    s: 'yyyy-MM-ddTHH:mm:ss',
    t: 'h:mm tt',
    T: 'h:mm:ss tt',
    u: 'yyyy-MM-dd HH:mm:ssZ',
  }),
);

export function formatDate(date: PsDate, format = 'G'): string {
  if (!standardFormats.has(format) && /^.$|^FileDate|[zKF]/.test(format)) throw notSimulated(format);
  const { Year, Month, Day, Hour, Minute, Second, Millisecond, DayOfWeek: weekday } = splitDate(date);
  const numbers = new Map(
    Object.entries({ M: Month, d: Day, H: Hour, h: Hour % 12 || 12, m: Minute, s: Second }),
  );
  const pattern = /([yMdHhmsft])\1*|'[^']*'|"[^"]*"|\\./g;
  return (standardFormats.get(format) ?? format).replaceAll(pattern, (token, letter?: string) => {
    const { length } = token;
    if (letter === undefined) return token.slice(1, token.startsWith('\\') ? 2 : -1);
    if (letter === 'y') return pad(length > 2 ? Year : Year % 100, length);
    if (letter === 'f') return pad(Millisecond, 3).padEnd(length, '0').slice(0, length);
    if (letter === 't') return (Hour < 12 ? 'AM' : 'PM').slice(0, length);
    const name = letter === 'M' ? MONTHS[Month - 1] : letter === 'd' ? weekday.name : undefined;
    if (name !== undefined && length > 2) return length === 3 ? name.slice(0, 3) : name;
    return pad(numbers.get(letter) ?? 0, Math.min(length, 2));
  });
}

/** Reads a date in ISO or US format, with an optional time. */
export function parseDate(text: string): PsDate {
  const pattern =
    /^(?:(\d{4})-(\d\d?)-(\d\d?)|(\d\d?)\/(\d\d?)\/(\d{4}))(?:[ T](\d\d?):(\d\d)(?::(\d\d))? ?([ap]m)?)?$/i;
  const match = pattern.exec(text.trim());
  if (match === null) throw notSimulated(`[datetime]'${text.slice(0, 40)}'`);
  const [year = 0, month = 0, day = 0] = (match[1] ? match.slice(1, 4) : [match[6], match[4], match[5]]).map(
    Number,
  );
  const [hour = 0, minute = 0, second = 0] = match.slice(7, 10).map((part) => Number(part ?? 0));
  const hours = match[10] === undefined ? hour : (hour % 12) + (/p/i.test(match[10]) ? 12 : 0);
  const date = createDate(
    (countDays(year, month) + day - 1) * unitsMs.Days + ((hours * 60 + minute) * 60 + second) * 1_000,
  );
  const { Month, Day, Minute } = splitDate(date);
  if (Month !== month || Day !== day || Minute !== minute)
    throw createError('conversion', { text, type: 'DateTime' });
  return date;
}
