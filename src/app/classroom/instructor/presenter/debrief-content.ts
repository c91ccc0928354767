import { type DeskOverview, type ReportedFinding, rankDesks } from '#classroom';
import { t } from '#i18n';
import { type CompiledLevel, getCauseText, type LevelText } from '#levels';
import { getLevelActivity } from '#session';
import type { SeatRunSummary } from '../data/seat-runs.ts';
import { haveSameCauses } from '../debrief/run-highlights.ts';
import type { CommonFinding } from '../findings/common-findings.ts';
import { type DiscussionQuestion, listDiscussionQuestions } from '../handout/teaching-notes.ts';
import { formatNamedCause } from '../results/diagnosis-text.ts';
import { paginate } from './paginate.ts';
import { countById, sumCounts, type Tally } from './tallies.ts';

const CAUSES_PER_SLIDE = 5;
const ROWS_PER_SLIDE = 7;
const MAX_QUESTIONS = 3;
const MAX_FINDINGS = 3;

type Desk = Pick<DeskOverview, 'id' | 'row'>;

export interface ContrastedRun extends SeatRunSummary {
  readonly isCompleted: boolean;
  /** The run's first finding, so that the better of two faulty runs is not taken for the solution. */
  readonly mistake?: ReportedFinding | undefined;
}

export interface ChartContent {
  readonly kind: 'causes' | 'diagnoses';
  readonly tallies: readonly Tally[];
  /** The count that fills a bar. */
  readonly total: number;
}

export interface FindingContent {
  readonly kind: 'finding';
  readonly common: CommonFinding;
}

export interface TimelinesContent {
  readonly kind: 'timelines';
  readonly runs: readonly ContrastedRun[];
  readonly text: LevelText;
}

export interface DiscussionContent {
  readonly kind: 'discussion';
  readonly question: DiscussionQuestion;
  readonly showsAnswer: boolean;
}

export type DebriefContent = ChartContent | FindingContent | TimelinesContent | DiscussionContent;

/** Identifies a run's sequence of commands. Empty if the trainee did nothing. */
const getApproach = ({ keyEvents }: SeatRunSummary): string =>
  keyEvents.flatMap(({ type, subject }) => (type === 'command.accepted' ? subject : [])).join();

/**
 * Selects the best run and the worst one that is comparable. It prefers a run with different commands, and among
 * those, one that had the same causes.
 */
export function selectContrastingRuns(
  desks: readonly Desk[],
  runs: readonly SeatRunSummary[],
): readonly ContrastedRun[] {
  const [best, ...others] = rankDesks(desks).flatMap(({ id, row }) =>
    runs.filter((run) => run.id === id).map((run) => ({ ...run, isCompleted: row?.outcome === 'won' })),
  );
  if (best === undefined) return [];
  const active = others.filter((run) => !['', getApproach(best)].includes(getApproach(run)));
  const comparable = active.filter((run) => haveSameCauses([run, best]));
  const worst = comparable.at(-1) ?? active.at(-1) ?? others.at(-1);
  return worst === undefined ? [best] : [best, worst];
}

/** Counts equal diagnoses. The report of a shift has one for each incident. */
export function tallyDiagnoses(desks: readonly Desk[]): readonly Tally[] {
  const diagnoses = desks.flatMap(
    ({ row }) => row?.diagnosis?.incidents?.map(({ diagnosis }) => diagnosis) ?? [row?.diagnosis],
  );
  return countById(
    diagnoses.map((diagnosis) => {
      const verdict = t(`incident:grade.${diagnosis?.grade ?? 'none'}`);
      const label = diagnosis ? `${formatNamedCause(diagnosis)} · ${verdict}` : verdict;
      return { id: label, label, isHighlighted: diagnosis?.grade === 'correct' };
    }),
  );
}

const tallyCauses = (runs: readonly SeatRunSummary[], text: LevelText): readonly Tally[] =>
  countById(
    runs
      .flatMap(({ causeIds }) => causeIds)
      .flatMap((id) => {
        const label = getCauseText(text, id).summary;
        return label === null ? [] : { id, label };
      }),
  );

/** Asks about the class's most frequent cause first, and never about a cause that nobody encountered. */
function selectQuestions(level: CompiledLevel, text: LevelText, [cause]: readonly Tally[]) {
  const { questions } = listDiscussionQuestions(level, text, []);
  const answer = cause && getCauseText(text, cause.id).takeaway;
  return [
    ...(cause && answer ? [{ prompt: 'cause', subject: cause.label, answer } as const] : []),
    ...questions.filter(({ prompt }) => prompt === 'lesson'),
    ...questions.filter(({ prompt }) => prompt === 'objective'),
  ].slice(0, MAX_QUESTIONS);
}

function toCharts(kind: ChartContent['kind'], all: readonly Tally[], size: number): readonly ChartContent[] {
  const total = sumCounts(all);
  return paginate(all, size).map((tallies) => ({ kind, tallies, total }));
}

/** Lists the slides of a class debrief, and omits those that would be empty. */
export function listDebriefContents(
  level: CompiledLevel,
  text: LevelText,
  desks: readonly Desk[],
  runs: readonly SeatRunSummary[],
  findings: readonly CommonFinding[],
): readonly DebriefContent[] {
  const causes = tallyCauses(runs, text);
  const open = findings.flatMap(({ occurrences }) => occurrences.filter(({ isCorrected }) => !isCorrected));
  const contrasted = selectContrastingRuns(desks, runs).map((one) => ({
    ...one,
    mistake: open.find(({ run }) => run.seat === one.id)?.run.findings?.[0],
  }));
  return [
    ...toCharts('causes', causes, CAUSES_PER_SLIDE),
    ...(getLevelActivity(level).hasDiagnosis
      ? toCharts('diagnoses', tallyDiagnoses(desks), ROWS_PER_SLIDE)
      : []),
    ...findings.slice(0, MAX_FINDINGS).map((common) => ({ kind: 'finding', common }) as const),
    ...(contrasted.length > 0 ? [{ kind: 'timelines', runs: contrasted, text } as const] : []),
    ...selectQuestions(level, text, causes).flatMap((question) =>
      [false, true].map((showsAnswer) => ({ kind: 'discussion', question, showsAnswer }) as const),
    ),
  ];
}
