import { useTranslation } from 'react-i18next';
import { getYear, QUARTERS } from '#domain';
import { forkAtReview, type Session } from '#session';
import type { Game } from '../game/game.ts';
import { replaceLevelRun } from '../game/level-runs.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { useServices } from '../platform/services.ts';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { CourseMapLink } from '../shell/course-map-link.tsx';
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
  return quarters.slice(0, getYear(session.frame().world).quarter).map((quarter) => (
    <ActionButton
      key={quarter}
      onPress={() => void replaceLevelRun(services, forkAtReview(session, quarter))}
    >
      {t('result.retry', { quarter })}
    </ActionButton>
  ));
}
