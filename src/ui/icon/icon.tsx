import type { ReactNode } from 'react';
import { glyphs, type IconName } from './glyphs.tsx';
import { type IconOverlayName, overlays } from './overlays.tsx';

export type { IconName } from './glyphs.tsx';
export type { IconOverlayName } from './overlays.tsx';

export interface IconProps {
  readonly name: IconName;
  readonly state?: IconOverlayName | undefined;
  /** Size in pixels at the default text size. The icon scales with the text. */
  readonly size?: 16 | 24 | 32 | 48;
  /** The accessible name. If omitted, the icon is decorative and adjacent text must convey the state. */
  readonly label?: string;
}

/** An icon with an optional state overlay. */
export function Icon({ name, state, size = 16, label }: IconProps): ReactNode {
  const rem = `${size / 16}rem`;
  return (
    <svg
      className="c-icon"
      viewBox="0 0 16 16"
      width={rem}
      height={rem}
      style={{ inlineSize: rem, blockSize: rem }}
      {...(label === undefined ? { 'aria-hidden': true } : { role: 'img', 'aria-label': label })}
    >
      {glyphs[name]}
      {state === undefined ? null : overlays[state]}
    </svg>
  );
}
