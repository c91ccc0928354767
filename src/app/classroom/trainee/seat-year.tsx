import { type ReactNode, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear } from '#domain';
import { useSessionValue } from '../../game/use-frame.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { ResultPage } from '../../year/result-page.tsx';
import { RulesCard } from '../../year/rules-card.tsx';
import { YearGame } from '../../year/year-game.tsx';
import { TraineeClassPanel } from './class-panel.tsx';
import type { ActiveSeat } from './seat-request.ts';

interface SeatYearProps {
  readonly activeSeat: ActiveSeat;
  readonly restartWarning: string | undefined;
  readonly onRestart: () => void;
}

/** A year in a class. It cannot be retried from a quarter, because every attempt must begin with an empty log. */
export function SeatYear({ activeSeat, restartWarning, onRestart }: SeatYearProps) {
  const { quarter, rules } = useSessionValue(activeSeat.game.session, getYear);
  const aside = <TraineeClassPanel activeSeat={activeSeat} />;
  const panel = <Card className="class-debrief-panel">{aside}</Card>;
  return (
    <YearGame
      game={activeSeat.game}
      onRestart={onRestart}
      restartWarning={restartWarning}
      aside={aside}
      panel={
        <>
          {panel}
          {quarter === 1 && <RulesCard plan={rules} />}
        </>
      }
      result={<SeatResult activeSeat={activeSeat} panel={panel} onRestart={onRestart} />}
    />
  );
}

function SeatResult(props: Omit<SeatYearProps, 'restartWarning'> & { readonly panel: ReactNode }) {
  const { t } = useTranslation('class');
  const { session, view } = props.activeSeat.game;
  useEffect(() => {
    view.set({ kind: 'debrief' });
    return () => view.set({ kind: 'room' });
  }, [view]);
  const actions = <ActionButton onPress={props.onRestart}>{t('strip.nextAttempt')}</ActionButton>;
  return <ResultPage session={session} actions={actions} panel={props.panel} />;
}
