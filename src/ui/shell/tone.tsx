import type { ReactNode } from 'react';

/** A semantic status style. Each colored tone also has a distinct shape. */
export type Tone = 'neutral' | 'good' | 'warning' | 'alarm' | 'accent';

const SIGNS: Readonly<Record<Tone, string>> = {
  neutral: '',
  good: '●',
  warning: '◆',
  alarm: '▲',
  accent: '■',
};

/** Shows the shape for a tone. It is decorative, because the adjacent text conveys the same information. */
export function ToneIcon({ tone }: { tone: Tone }): ReactNode {
  const sign = SIGNS[tone];
  if (sign === '') return null;
  return (
    <span className="s-tone-sign" data-tone={tone} aria-hidden="true">
      {sign}
    </span>
  );
}
