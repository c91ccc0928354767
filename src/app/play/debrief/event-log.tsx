import { useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { PlainButton } from '../../shell/controls/button.tsx';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { EventFormatter } from './event-formatter.ts';
import { createTimelineMarks } from './timeline-model.ts';

/** Lists the timeline's events as text. Clicking an event moves the slider to it. */
export function DebriefEventList(props: {
  readonly world: World;
  readonly at: number;
  readonly formatEvent: EventFormatter;
  readonly onSeek: (at: number) => void;
}) {
  const { t } = useTranslation('debrief');
  const { world, at } = props;
  const marks = useMemo(() => createTimelineMarks(world.events), [world]);
  const list = useRef<HTMLOListElement>(null);
  const current = marks.findLast((mark) => mark.event.at <= at)?.event.id;
  useEffect(() => {
    const box = list.current;
    const line = box?.querySelector<HTMLElement>(`[data-event="${current}"]`);
    // Scroll only the list, not the page. `offsetTop` is relative to the list.
    if (box !== null && line != null) box.scrollTop = line.offsetTop - box.clientHeight / 2;
  }, [current]);
  return (
    <ol className="event-log" ref={list} aria-label={t('log.title')}>
      {marks.map(({ event, tone }) => (
        <li key={event.id} data-event={event.id}>
          <PlainButton
            className="event-line"
            data-tone={tone}
            data-past={event.at <= at}
            aria-current={event.id === current ? 'true' : undefined}
            onPress={() => props.onSeek(event.at)}
          >
            <span className="event-time">{formatSimulatedClock(world, event.at)}</span>
            <span>{props.formatEvent(event)}</span>
          </PlainButton>
        </li>
      ))}
    </ol>
  );
}
