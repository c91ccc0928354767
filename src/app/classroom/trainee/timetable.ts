import type { ActivitySettings } from '#classroom';
import { t } from '#i18n';
import { findModule } from '../../platform/progress/course-order.ts';
import { localize } from '../../shell/module-title.ts';

/** The duration from which the timetable labels a rest period as lunch. */
const LUNCH_MINUTES = 45;
const MINUTES_PER_DAY = 24 * 60;

/** A break or teaching time that precedes an activity. */
export interface Interlude {
  readonly kind: 'break' | 'teaching';
  readonly name: string;
  /** The time of day, if the activity has a start time. */
  readonly start: string | undefined;
  readonly minutes: number;
}

/** Returns the time of day that is a number of minutes after another, such as `09:30`. */
export function addMinutes(time: string, minutes: number): string {
  const [hour = 0, minute = 0] = time.split(':').map(Number);
  const sum = (hour * 60 + minute + minutes + MINUTES_PER_DAY) % MINUTES_PER_DAY;
  return [Math.floor(sum / 60), sum % 60].map((part) => String(part).padStart(2, '0')).join(':');
}

/** Returns the break and then the teaching time that end when an activity starts. */
export function listInterludes(settings: ActivitySettings): readonly Interlude[] {
  const { start, breakBefore = 0, teaching = 0, introduction = '' } = settings;
  const module = findModule(introduction);
  const interludes: readonly Interlude[] = [
    {
      kind: 'break',
      name: t(breakBefore < LUNCH_MINUTES ? 'timetable:break' : 'timetable:lunch'),
      start: start && addMinutes(start, -teaching - breakBefore),
      minutes: breakBefore,
    },
    {
      kind: 'teaching',
      name: module
        ? t('timetable:teachingModule', { title: localize(module.title) })
        : t('timetable:teaching'),
      start: start && addMinutes(start, -teaching),
      minutes: teaching,
    },
  ];
  return interludes.filter(({ minutes }) => minutes > 0);
}
