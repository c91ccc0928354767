import { SECOND_MS } from '#kernel/time';
import type { Translate } from './translate.ts';

/** Words a duration with its two most significant units, such as `3 min 20 s`. It needs no current language. */
export function describeDuration(durationMs: number, translate: Translate): string {
  const spanMs = Math.abs(Math.round(durationMs));
  const say = (unit: string, values: Parameters<Translate>[1]) =>
    (durationMs < 0 ? '−' : '') + translate(`common:duration.${unit}`, values);
  if (spanMs > 0 && spanMs < SECOND_MS) return say('milliseconds', { milliseconds: spanMs });
  const totalSeconds = Math.round(spanMs / SECOND_MS);
  const seconds = totalSeconds % 60;
  const minutes = Math.floor(totalSeconds / 60) % 60;
  const hours = Math.floor(totalSeconds / 3600);
  if (hours >= 24) return say('days', { days: Math.floor(hours / 24), hours: hours % 24 });
  if (hours > 0) return say('hours', { hours, minutes: String(minutes).padStart(2, '0') });
  return minutes > 0
    ? say('minutes', { minutes, seconds: String(seconds).padStart(2, '0') })
    : say('seconds', { seconds });
}
