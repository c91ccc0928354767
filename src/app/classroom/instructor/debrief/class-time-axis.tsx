import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { axisTicks } from '../../../play/debrief/timeline-scale.ts';
import { useElementSize } from '../../../shell/use-element-size.ts';
import { formatElapsedTime } from '../dashboard/elapsed-time.ts';

/** The minimum distance between ticks, which leaves room for their labels at every text size. */
const TICK_GAP_PX = 90;

/** The class timeline's last row: the time axis that all bars share, with its title and a legend. */
export function ClassTimeAxis({ endMs }: { readonly endMs: number }) {
  const { t } = useTranslation('class');
  const axis = useRef<HTMLDivElement>(null);
  const { width } = useElementSize(axis);
  return (
    <li>
      <div className="class-axis" ref={axis}>
        <div
          className="class-axis-ticks"
          role="img"
          aria-label={t('debrief.axisRange', { end: formatElapsedTime(endMs) })}
        >
          {axisTicks([0, endMs], width, TICK_GAP_PX, 0).map((at) => (
            <span
              key={at}
              data-is-near-end={((endMs - at) / endMs) * width < TICK_GAP_PX / 2}
              style={{ insetInlineStart: `${(100 * at) / endMs}%` }}
            >
              <span>{formatElapsedTime(at)}</span>
            </span>
          ))}
        </div>
        <p className="class-axis-legend">
          <span>{t('debrief.axis')}</span>
          <span data-key="run">{t('debrief.legendRun')}</span>
          <span data-key="outage">{t('debrief.legendOutage')}</span>
        </p>
      </div>
    </li>
  );
}
