import { useTranslation } from 'react-i18next';
import { listTransitions, type Session } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';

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
      <ActionButton size="small" isDisabled={at <= start} onPress={back}>
        <span aria-hidden="true">◀</span> {t('moment.stepBack')}
      </ActionButton>
      <ActionButton size="small" isDisabled={at >= world.now} onPress={forward}>
        {t('moment.stepForward')} <span aria-hidden="true">▶</span>
      </ActionButton>
    </div>
  );
}
