import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CompiledLevel } from '#levels';
import { type DesignProblem, getBill, toYearLevelId } from '#session';
import { ProblemList } from '../challenge/results/problem-list.tsx';
import { archiveLevelRun } from '../game/level-runs.ts';
import { getLocalizedLevelText } from '../game/level-text.ts';
import { getLevelProgress } from '../platform/progress/progress.ts';
import { hrefOf, MAX_SEED } from '../platform/routes/route.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { DebriefHeading } from '../play/debrief/debrief-header.tsx';
import { afterPaint } from '../shell/after-paint.ts';
import { useShortCoursePosition } from '../shell/continue-link.tsx';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { RadioGroupField } from '../shell/controls/choice.tsx';
import { ConfirmDialog } from '../shell/controls/dialog.tsx';
import { InputField } from '../shell/controls/field.tsx';
import { Form } from '../shell/controls/form.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { useHeadingFocus } from '../shell/heading-focus.ts';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { MedalBadge } from '../shell/medal-badge.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { RulesCard } from './rules-card.tsx';
import { type DesignChoice, loadYearChoices, startYear } from './start-year.ts';

/** Explains a year in production, and starts one with the trainee's design or a reference design. */
export function StartPage({ challengeId }: { readonly challengeId: string }) {
  const { t } = useTranslation('year');
  const services = useServices();
  const [discards, setDiscards] = useState(0);
  const loaded = useResolvedValue(() => loadYearChoices(services, challengeId), `${challengeId} ${discards}`);
  useHeadingFocus(loaded === null ? 'loading' : challengeId);
  const { medal } = getLevelProgress(useStore(services.progress), toYearLevelId(challengeId));
  const coursePosition = useShortCoursePosition(toYearLevelId(challengeId));
  if (loaded === null) return <LoadingScreen />;
  const { challenge, choices, outcome } = loaded;
  const isRunning = outcome === 'running';
  return (
    <div className="app-screen debrief">
      <main className="debrief-main year-page" id="main" tabIndex={-1}>
        <DebriefHeading level={challenge} title={t('title')} medal={null}>
          <LinkButton href={hrefOf({ screen: 'briefing', levelId: challengeId })}>
            {t('start.toChallenge')}
          </LinkButton>
          {isRunning && (
            <DiscardButton challengeId={challengeId} onDiscarded={() => setDiscards(discards + 1)} />
          )}
          {outcome !== null && (
            <LinkButton
              kind={isRunning ? 'primary' : undefined}
              href={hrefOf({ screen: 'year', levelId: challengeId, isRun: true })}
            >
              {t(isRunning ? 'start.resume' : 'start.lastResult')}
            </LinkButton>
          )}
        </DebriefHeading>
        {coursePosition !== null && (
          <p className="app-notice">{t('core.start', { position: coursePosition })}</p>
        )}
        {challenge.yearPlan === undefined ? (
          <p className="app-notice">{t('start.notOffered')}</p>
        ) : (
          <div className="year-cards">
            <RulesCard plan={challenge.yearPlan} />
            <SectionCard className="debrief-card" title={t('start.newYear')}>
              {medal !== 'none' && (
                <p>
                  {t('start.best')} <MedalBadge medal={medal} />
                </p>
              )}
              {choices.length === 0 ? (
                <p>{t('start.noDesign')}</p>
              ) : (
                <StartForm challenge={challenge} choices={choices} isRunning={isRunning} />
              )}
            </SectionCard>
          </div>
        )}
      </main>
    </div>
  );
}

function DiscardButton(props: { readonly challengeId: string; readonly onDiscarded: () => void }) {
  const { t } = useTranslation('year');
  const services = useServices();
  const [isAsking, setAsking] = useState(false);
  const discard = () => archiveLevelRun(services, toYearLevelId(props.challengeId)).then(props.onDiscarded);
  return (
    <>
      <ActionButton onPress={() => setAsking(true)}>{t('start.discard')}</ActionButton>
      {isAsking && (
        <ConfirmDialog
          title={t('start.discard')}
          body={t('start.discardWarning')}
          confirm={t('start.discard')}
          onConfirm={() => void discard()}
          onCancel={() => setAsking(false)}
        />
      )}
    </>
  );
}

function StartForm(props: {
  readonly challenge: CompiledLevel;
  readonly choices: readonly DesignChoice[];
  readonly isRunning: boolean;
}) {
  const { t, i18n } = useTranslation(['year', 'design-results']);
  const { challenge, choices, isRunning } = props;
  const services = useServices();
  const [isBuilding, setBuilding] = useState(false);
  const [problems, setProblems] = useState<readonly DesignProblem[]>([]);
  const labels = getLocalizedLevelText(challenge, i18n.language)?.designs;
  const options = choices.map(({ id, design }, index) => ({
    id: index,
    label: t(id === null ? 'start.ownDesign' : 'start.reference', {
      name: labels?.[id ?? ''] ?? id ?? '',
      cost: formatDollars(getBill(challenge, design).total),
    }),
  }));
  const start = async (form: FormData) => {
    const choice = choices[Number(form.get('design'))];
    if (choice === undefined) return;
    setBuilding(true);
    await afterPaint();
    const seed = form.get('seed') === '' ? null : Number(form.get('seed'));
    setProblems(await startYear(services, challenge, choice.design, seed));
    setBuilding(false);
  };
  return (
    <Form className="year-stack" onSubmit={(form) => void start(form)}>
      <RadioGroupField name="design" label={t('start.design')} options={options} />
      <InputField
        name="seed"
        type="number"
        min={0}
        max={MAX_SEED}
        label={t('start.seed')}
        hint={t('start.seedHelp')}
      />
      {isRunning && <p className="app-notice">{t('start.replaces')}</p>}
      <div role="alert" className="year-stack">
        {problems.length > 0 && <p>{t('start.cannotOperate')}</p>}
        {problems.length > 0 && <ProblemList problems={problems} />}
      </div>
      <div className="app-row">
        <ActionButton type="submit" kind={isRunning ? undefined : 'primary'} isDisabled={isBuilding}>
          {t(isBuilding ? 'design-results:building' : 'start.submit')}
        </ActionButton>
      </div>
    </Form>
  );
}
