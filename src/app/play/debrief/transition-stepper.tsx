import { useTranslation } from 'react-i18next';
import { listTransitions, type Session } from '#session';

/** Moves the debrief's time to the previous or next change of state. */
export function TransitionStepper(props: {
  readonly session: Session;
  readonly at: number;
  readonly onSeek: (at: number) => void;
}) {
  const { t } = useTranslation('debrief');
  const { session, at, onSeek } = props;
  const { world } = session.frame();
  const start = session.base?.world.now ?? 0;
  // NLB has no statechart, so its changes are taken from the event history.
  const listTimes = () =>
    [...listTransitions(session), ...world.events.filter(({ type }) => type.startsWith('nlb.'))]
      .map((change) => change.at)
      .toSorted((a, b) => a - b);
  const back = () => onSeek(Math.max(start, listTimes().findLast((time) => time < at) ?? start));
  const forward = () => onSeek(listTimes().find((time) => time > at) ?? world.now);
  return (
    <div className="app-row">
      <button
        type="button"
        className="app-button"
        data-size="small"
        aria-disabled={at <= start}
        onClick={back}
      >
        <span aria-hidden="true">◀</span> {t('moment.stepBack')}
      </button>
      <button
        type="button"
        className="app-button"
        data-size="small"
        aria-disabled={at >= world.now}
        onClick={forward}
      >
        {t('moment.stepForward')} <span aria-hidden="true">▶</span>
      </button>
    </div>
  );
}
