import type { ReactNode } from 'react';
import './tone.css';

/** A semantic status style. Each colored tone also has a distinct shape. */
export type StatusTone = 'neutral' | 'good' | 'warning' | 'alarm' | 'accent';

const SIGNS: Readonly<Record<StatusTone, string>> = {
  neutral: '',
  good: '●',
  warning: '◆',
  alarm: '▲',
  accent: '■',
};

/** Shows the shape for a tone. It is decorative, because the adjacent text conveys the same information. */
export function ToneIcon({ tone }: { tone: StatusTone }): ReactNode {
  const sign = SIGNS[tone];
  if (sign === '') return null;
  return (
    <span className="app-tone-sign" data-tone={tone} aria-hidden="true">
      {sign}
    </span>
  );
}
