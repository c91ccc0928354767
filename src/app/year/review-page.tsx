import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear, getYearScores, QUARTER_MS, type World } from '#domain';
import type { Game } from '../game/game.ts';
import { useThrottledWorld } from '../game/use-frame.ts';
import { DebriefHeading } from '../play/debrief/debrief-header.tsx';
import { RecoveryMetricsCard } from '../play/debrief/recovery-metrics-card.tsx';
import { FailureTestDialog } from '../play/failure-test/failure-test-dialog.tsx';
import { RiskList } from '../play/room/risks/risk-list.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { ConfirmDialog } from '../shell/controls/dialog.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { BudgetCard } from './budget-card.tsx';
import { BudgetMeter } from './budget-meter.tsx';
import { Conversation } from './conversation.tsx';
import { EndYearButton } from './end-year-button.tsx';
import { FoldedSection } from './folded-section.tsx';
import { listInspectionFindings } from './inspection.ts';
import { DeviceShop, SparesShop } from './shop.tsx';
import { listStoryLines } from './story-text.ts';
import { StoryList, YearTimeline } from './year-timeline.tsx';

interface ReviewPageProps {
  readonly game: Game;
  readonly exit: ReactNode;
  readonly panel: ReactNode;
  readonly onRoom: () => void;
}

/** The review before a quarter: the meeting and the year so far. Everything else opens on request. */
export function ReviewPage({ game, exit, panel, onRoom }: ReviewPageProps) {
  const { t } = useTranslation('year');
  const { session, pacer } = game;
  const world = useThrottledWorld(session);
  const { quarter, rules, money } = getYear(world);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes with the language of the story
  const lines = useMemo(() => listStoryLines(world), [world, t]);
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
          {quarter > 1 && (
            <SectionCard className="debrief-card year-stack" title={t('review.soFar')}>
              <BudgetMeter scores={getYearScores(world)} now={world.now} />
              <YearTimeline width="half" lines={lines} now={world.now} targetMinutes={rules.targetMinutes} />
              <StoryList lines={lines.filter(({ at, noticedAt }) => noticedAt >= from && at <= world.now)} />
            </SectionCard>
          )}
        </div>
        <div className="debrief-sections">
          <FoldedSection title={t('review.shop', { money: formatDollars(money) })}>
            <SparesShop session={session} world={world} />
            <DeviceShop session={session} world={world} />
          </FoldedSection>
          <Risks game={game} world={world} />
          {quarter > 1 && (
            <FoldedSection title={t('review.figures')}>
              <BudgetCard world={world} />
              <RecoveryMetricsCard world={world} period="year" />
            </FoldedSection>
          )}
        </div>
        <div className="app-row year-next">
          <EndYearButton session={session} />
          <ActionButton kind="primary" onPress={() => session.submit({ type: 'startQuarter' })}>
            {t('review.start', { quarter })}
          </ActionButton>
        </div>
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
  const lines = listInspectionFindings(game.session, world);
  const number = lines.filter(({ tone }) => tone === 'warning' || tone === 'alarm').length;
  return (
    <FoldedSection title={t('review.risks', { number })}>
      <SectionCard className="debrief-card year-stack" title={t('risks.title')}>
        <RiskList lines={lines} />
        <div className="app-row">
          <ActionButton size="small" onPress={() => setTested(world)}>
            {t('risks.test')}
          </ActionButton>
        </div>
        {tested !== null && (
          <FailureTestDialog session={game.session} world={tested} onClose={() => setTested(null)} />
        )}
      </SectionCard>
    </FoldedSection>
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
