import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findOpenChange, getYear, QUARTER_MS, type World } from '#domain';
import type { Game } from '../game/game.ts';
import { useThrottledWorld } from '../game/use-frame.ts';
import { DebriefHeading } from '../play/debrief/debrief-header.tsx';
import { RecoveryMetricsCard } from '../play/debrief/recovery-metrics-card.tsx';
import { FailureTestDialog } from '../play/failure-test/failure-test-dialog.tsx';
import { RiskList } from '../play/room/risks/risk-list.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { ConfirmDialog } from '../shell/controls/dialog.tsx';
import { BudgetCard } from './budget-card.tsx';
import { Conversation } from './conversation.tsx';
import { EndYearButton } from './end-year-button.tsx';
import { listInspectionFindings } from './inspection.ts';
import { DeviceShop, SparesShop } from './shop.tsx';
import { listStoryLines } from './story-text.ts';
import { listWarnings } from './warnings.ts';
import { describeChange } from './year-text.ts';
import { StoryList, YearTimeline } from './year-timeline.tsx';

interface ReviewPageProps {
  readonly game: Game;
  readonly exit: ReactNode;
  readonly panel: ReactNode;
  readonly onRoom: () => void;
}

/** The review before a quarter: the meeting, the year so far, the warnings and the purchases. */
export function ReviewPage({ game, exit, panel, onRoom }: ReviewPageProps) {
  const { t } = useTranslation('year');
  const { session, pacer } = game;
  const world = useThrottledWorld(session);
  const { quarter, rules } = getYear(world);
  const lines = useMemo(() => listStoryLines(world), [world]);
  const change = findOpenChange(world);
  const from = (quarter - 2) * QUARTER_MS;
  useEffect(() => pacer.setPace('paused'), [pacer]);
  return (
    <div className="app-screen debrief">
      <main className="debrief-main year-page" id="main" tabIndex={-1}>
        <DebriefHeading
          level={session.level}
          title={quarter === 1 ? t('review.first') : t('review.title', { quarter: quarter - 1 })}
          medal={null}
        >
          {exit}
          <RelaxButton game={game} world={world} />
          <ActionButton onPress={onRoom}>{t('review.toRoom')}</ActionButton>
        </DebriefHeading>
        {panel}
        <div className="year-cards">
          <Conversation world={world} lines={lines} />
          <BudgetCard world={world} />
        </div>
        {quarter > 1 && (
          <SectionCard className="debrief-card year-stack" title={t('review.soFar')}>
            <YearTimeline lines={lines} now={world.now} targetMinutes={rules.targetMinutes} />
            <StoryList lines={lines.filter(({ at, noticedAt }) => noticedAt >= from && at <= world.now)} />
          </SectionCard>
        )}
        <div className="year-cards">
          <SectionCard className="debrief-card year-stack" title={t('review.ahead')}>
            {change !== undefined && (
              <p>
                <strong>{t('review.announced', { change: t(`change.${change.kind}.title`) })}</strong>{' '}
                {describeChange(change)}
              </p>
            )}
            <RiskList lines={listWarnings(world).map((text) => ({ tone: 'warning', text }))} />
          </SectionCard>
          <Risks game={game} world={world} />
          <SparesShop session={session} world={world} />
        </div>
        <DeviceShop session={session} world={world} />
        <div className="app-row year-next">
          <EndYearButton session={session} />
          <ActionButton kind="primary" onPress={() => session.submit({ type: 'startQuarter' })}>
            {t('review.start', { quarter })}
          </ActionButton>
        </div>
        {quarter > 1 && <RecoveryMetricsCard world={world} period="year" />}
      </main>
    </div>
  );
}

interface PartProps {
  readonly game: Game;
  readonly world: World;
}

function Risks({ game, world }: PartProps) {
  const { t } = useTranslation('year');
  const [tested, setTested] = useState<World | null>(null);
  return (
    <SectionCard className="debrief-card year-stack" title={t('risks.title')}>
      <RiskList lines={listInspectionFindings(game.session, world)} />
      <div className="app-row">
        <ActionButton size="small" onPress={() => setTested(world)}>
          {t('risks.test')}
        </ActionButton>
      </div>
      {tested !== null && (
        <FailureTestDialog session={game.session} world={tested} onClose={() => setTested(null)} />
      )}
    </SectionCard>
  );
}

function RelaxButton({ game: { session }, world }: PartProps) {
  const { t } = useTranslation('year');
  const [isAsking, setAsking] = useState(false);
  const { isRelaxed } = getYear(world);
  const relax = () => {
    setAsking(false);
    session.submit({ type: 'relaxYear' });
  };
  return (
    <>
      <ActionButton isDisabled={isRelaxed} onPress={() => setAsking(true)}>
        {t(isRelaxed ? 'relaxed.on' : 'relaxed.open')}
      </ActionButton>
      {isAsking && (
        <ConfirmDialog
          title={t('relaxed.title')}
          body={t('relaxed.body')}
          confirm={t('relaxed.confirm')}
          onConfirm={relax}
          onCancel={() => setAsking(false)}
        />
      )}
    </>
  );
}
