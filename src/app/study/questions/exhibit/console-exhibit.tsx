import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { HotAreaScreenSpec } from '#exam';
import { useNarrowScreen } from '#ui';
import { ConsolePicture } from '../hot-area/console-picture.tsx';
import { fitFrameToContent } from './fit-frame.ts';

/** The time that lists need to adjust their columns to the frame. */
const SETTLE_MS = 80;

/** A picture of a console in a question's state. */
export function ConsoleExhibit({ screen }: { readonly screen: HotAreaScreenSpec }) {
  const { i18n } = useTranslation();
  const frame = useRef<HTMLDivElement>(null);
  const isNarrow = useNarrowScreen();
  const [drawings, setDrawings] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a console's layout differs on narrow screens
  useEffect(() => {
    const timer = setTimeout(() => frame.current !== null && fitFrameToContent(frame.current), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [drawings, isNarrow]);
  return (
    <div className="console-frame" ref={frame}>
      <ConsolePicture key={i18n.language} screen={screen} onDrawn={() => setDrawings((count) => count + 1)} />
    </div>
  );
}
