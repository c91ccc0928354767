import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear, QUARTERS } from '#domain';
import { t as translate } from '#i18n';
import { forkAtReview, type Session } from '#session';
import type { Game } from '../game/game.ts';
import { prepareHistory } from '../game/history/prepare-history.ts';
import { replaceLevelRun } from '../game/level-runs.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { useServices } from '../platform/services.ts';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { ConfirmDialog } from '../shell/controls/dialog.tsx';
import { CourseMapLink } from '../shell/course-map-link.tsx';
import { CoreEndNotice } from './core-end-notice.tsx';
import { ResultPage } from './result-page.tsx';
import { YearGame } from './year-game.tsx';

const quarters = Array.from({ length: QUARTERS }, (_, index) => index + 1);

/** A year outside a class, which can be started again with any design or retried from any quarter. */
export function SoloYear({ game, challengeId }: { readonly game: Game; readonly challengeId: string }) {
  const { t } = useTranslation('year');
  const startPage = { screen: 'year', levelId: challengeId } as const;
  const actions = (
    <>
      <CourseMapLink />
      <LinkButton kind="primary" href={hrefOf(startPage)}>
        {t('result.again')}
      </LinkButton>
    </>
  );
  return (
    <YearGame
      game={game}
      onRestart={() => navigate(startPage)}
      restartWarning={t('restartWarning')}
      exit={<CourseMapLink />}
      panel={<CoreEndNotice session={game.session} />}
      result={
        <ResultPage
          session={game.session}
          actions={actions}
          retry={<RetryButtons session={game.session} />}
        />
      }
    />
  );
}

function RetryButtons({ session }: { readonly session: Session }) {
  const { t } = useTranslation('year');
  const services = useServices();
  const [offered, setOffered] = useState<number | null>(null);
  const [chosen, setChosen] = useState<number | null>(null);
  useEffect(() => {
    if (chosen === null) return;
    let isWanted = true;
    // The first review is the start of the level, so it needs no history.
    void (chosen === 1 ? Promise.resolve(null) : prepareHistory(session)).then((error) => {
      if (isWanted && error === null) return replaceLevelRun(services, forkAtReview(session, chosen));
    });
    return () => {
      isWanted = false;
    };
  }, [services, session, chosen]);
  return (
    <>
      {quarters.slice(0, getYear(session.frame().world).quarter).map((quarter) => (
        <ActionButton key={quarter} onPress={() => setOffered(quarter)}>
          {t('result.retry', { quarter })}
        </ActionButton>
      ))}
      {offered !== null && (
        <ConfirmDialog
          title={t('result.retry', { quarter: offered })}
          body={t('result.retryWarning')}
          confirm={t('result.retryConfirm')}
          onCancel={() => setOffered(null)}
          onConfirm={() => {
            setOffered(null);
            setChosen(offered);
          }}
        />
      )}
      <span role="status">{chosen !== null && translate('app:history.replaying')}</span>
    </>
  );
}
