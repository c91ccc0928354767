import { Suspense } from 'react';
import type { ScoreReport, World } from '#domain';
import { t } from '#i18n';
import type { LevelText } from '#levels';
import { isRealTimeShift, listEncounteredVariants, type Session } from '#session';
import { lazyView } from '#ui';
import type { ReplayResults } from '../../game/history/use-replays.ts';
import { SectionCard } from '../../shell/controls/card.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { ApproachesCard } from './approaches-card.tsx';
import type { CauseFinding } from './case-analysis.ts';
import { CluesCard, RightFixCard, RootCauseCard } from './case-cards.tsx';
import { describeColleagueMistakes } from './colleague-mistakes.ts';
import type { EventFormatter } from './event-formatter.ts';
import { FindingsCard } from './findings-card.tsx';
import { describeInjectedFaults, sumInjectedDowntime } from './injected-faults.ts';
import { selectSummary } from './lesson-summary.tsx';
import { UnmetObjectivesCard } from './unmet-objectives.tsx';
import { listUnresolvedProblems } from './unresolved-problems.ts';
import type { JudgedRun } from './verdict-text.ts';

const ProposalReview = lazyView(async () => (await import('./proposal-review.tsx')).ProposalReview);

interface Props extends ReplayResults {
  readonly session: Session;
  readonly world: World;
  readonly report: ScoreReport;
  readonly text: LevelText | null;
  readonly formatEvent: EventFormatter;
  /** Moves the debrief's timeline to the given time. */
  readonly onSeek: (at: number) => void;
  /** The causes of a finished case. Null for any other run. */
  readonly findings: readonly CauseFinding[] | null;
}

/** A line of a list. It has a language only if it is level text that stands in for a missing translation. */
interface ListLine {
  readonly line: string;
  readonly lang?: string | undefined;
}

/** A case describes its variants through its causes. */
function describeVariants({ session, world, text, findings }: Props): readonly ListLine[] {
  if (findings !== null || world.goal.outcome === 'running') return [];
  const lines = listEncounteredVariants(session.level, world).flatMap((id) => text?.twists?.[id] ?? []);
  return lines.map((line) => ({ line, lang: text?.lang }));
}

/** Shows a case's causes, clues and fix, followed by the remaining takeaways and the unresolved problems. */
export function LessonCards(props: Props) {
  const { session, world, report, text, findings } = props;
  const summarized = world.goal.outcome === 'running' ? [] : selectSummary(props).lessons;
  const takeaways = [
    ...(findings ?? []).flatMap(({ takeaway }) => takeaway ?? []),
    ...(text?.lessons ?? []),
  ].filter((line) => !summarized.includes(line));
  const isOpenCase = findings === null && world.goal.incident !== undefined;
  return (
    <>
      <UnmetObjectivesCard
        world={world}
        report={report}
        text={text}
        explained={(findings ?? []).flatMap(({ summary, fix }) => [summary ?? [], fix].flat())}
      />
      {findings !== null && (
        <>
          <div className="debrief-pair">
            <RootCauseCard findings={findings} world={world} report={report} />
            <CluesCard findings={findings} world={world} session={session} />
          </div>
          <RightFixCard findings={findings} />
          <Suspense>{isRealTimeShift(world) && <ProposalReview world={world} />}</Suspense>
        </>
      )}
      <TextListCard id="case" lines={describeVariants(props)} />
      <TextListCard id="colleague" lines={describeColleagueMistakes(world, text).map((line) => ({ line }))} />
      <TextListCard id="injected" lines={describeInjectedFaults(props).map((line) => ({ line }))} />
      <div className="debrief-pair">
        {!isOpenCase && (
          <TextListCard id="lessons" lines={takeaways.map((line) => ({ line, lang: text?.lang }))} />
        )}
        <TextListCard
          id="broken"
          lines={listUnresolvedProblems(props, findings ?? []).map((line) => ({ line }))}
        />
      </div>
    </>
  );
}

/** Shows what the trainee's actions and omissions cost, and compares the run with other approaches. */
export function ActionCards(props: Props & { readonly run: JudgedRun; readonly canFork: boolean }) {
  const { world, report, text, reference } = props;
  return (
    <>
      <FindingsCard {...props} />
      <ApproachesCard
        text={text}
        report={report}
        injectedUserMs={sumInjectedDowntime(world, report)}
        approaches={reference?.answers ?? null}
        closestMistake={reference?.closestMistake ?? null}
      />
    </>
  );
}

export function TextListCard({
  id,
  lines,
}: {
  readonly id: 'lessons' | 'case' | 'broken' | 'injected' | 'colleague';
  readonly lines: readonly ListLine[];
}) {
  if (lines.length === 0) return null;
  return (
    <SectionCard className="debrief-card case-card" title={t(`debrief:${id}.title`)}>
      {id === 'broken' && <p className="app-text">{t('debrief:broken.body')}</p>}
      <ul className="case-steps">
        <GlossaryScope texts={lines.map(({ line }) => line)} isDisabled={id !== 'lessons'}>
          {[...new Map(lines.map(({ line, lang }) => [line, lang]))].map(([line, lang]) => (
            <li key={line} lang={lang}>
              <GlossaryText text={line} />
            </li>
          ))}
        </GlossaryScope>
      </ul>
    </SectionCard>
  );
}
