import type { ClassFindings, ReportedFinding, ReviewedRun } from '#classroom';
import { i18n, selectTranslation } from '#i18n';
import { findCommandOf, findTopicOfFinding } from '../../../platform/progress/find-topic.ts';
import { countById } from '../presenter/tallies.ts';
import { nameFinding } from './finding-name.ts';

type Lab = ClassFindings['labs'][number];

/** One trainee's latest run with a finding. */
export interface Occurrence {
  readonly name: string;
  readonly run: ReviewedRun;
  readonly finding: ReportedFinding;
  /** Whether the trainee corrected it in that run, or has since completed the lab without it. */
  readonly isCorrected: boolean;
}

/** A mistake and the trainees who made it, or an objective and the trainees who are stuck at it, in one lab. */
export interface CommonFinding {
  readonly kind: 'mistake' | 'stuck';
  readonly key: string;
  readonly activity: string;
  readonly topic: string | null;
  readonly occurrences: readonly Occurrence[];
  /** An occurrence with the most frequent wording. The others can concern different objects. */
  readonly example: Occurrence;
  /** The number of trainees who have an attempt at the lab. */
  readonly participants: number;
}

const findTopic = (finding: ReportedFinding, { levelId }: Lab) =>
  findTopicOfFinding({ ...finding, step: findCommandOf(finding) }, levelId);

const sortRuns = ({ runs }: Lab) => runs.toSorted((a, b) => a.attempt - b.attempt);

const getLatestRuns = (lab: Lab): ReadonlyMap<string, ReviewedRun> =>
  new Map(sortRuns(lab).flatMap((run) => run.trainees.map((name) => [name, run] as const)));

/** After a run's first finding, waiting and a failed test usually follow from it. */
const listMistakes = ({ findings }: ReviewedRun): readonly ReportedFinding[] =>
  (findings ?? []).filter(
    ({ status, kind }, index) =>
      status === 'mistake' && (index === 0 || !['waiting', 'failedTest'].includes(kind)),
  );

/** Groups occurrences by key. Of a trainee's occurrences in a group, the last one is kept. */
function group(
  kind: CommonFinding['kind'],
  lab: Lab,
  all: readonly Occurrence[],
  getKey: (one: Occurrence) => string,
) {
  const participants = getLatestRuns(lab).size;
  return [...new Set(all.map(getKey))].sort().flatMap((key): CommonFinding[] => {
    const byName = new Map(all.filter((one) => getKey(one) === key).map((one) => [one.name, one]));
    const occurrences = [...byName.values()].sort((a, b) => a.name.localeCompare(b.name));
    const [example] = countById(occurrences.map((one) => ({ ...one, id: nameFinding(one.finding) })));
    const { activity } = lab;
    return example
      ? [
          {
            kind,
            key: `${activity} ${kind} ${key}`,
            activity,
            topic: findTopic(example.finding, lab),
            occurrences,
            example,
            participants,
          },
        ]
      : [];
  });
}

function listLabMistakes(lab: Lab): readonly CommonFinding[] {
  const latest = getLatestRuns(lab);
  const isOpenIn = ({ findings }: ReviewedRun, { id }: ReportedFinding) =>
    findings?.some((one) => one.id === id && one.correctedAt === undefined) ?? true;
  const occurrences = sortRuns(lab).flatMap((run) =>
    listMistakes(run)
      // Of several with the same ID, the first one that is still open stands for the run.
      .toReversed()
      .toSorted((a, b) => Number(a.correctedAt === undefined) - Number(b.correctedAt === undefined))
      .flatMap((finding) =>
        run.trainees.map((name) => {
          const last = latest.get(name) ?? run;
          const isCorrected = !isOpenIn(run, finding) || (last.isCompleted && !isOpenIn(last, finding));
          return { name, run, finding, isCorrected };
        }),
      ),
  );
  // A wrong power cord and a wrong network cable can have the same ID.
  return group('mistake', lab, occurrences, ({ finding }) => `${finding.id} ${findTopic(finding, lab)}`);
}

const hasActed = ({ runs }: Lab, name: string): boolean =>
  runs.some((run) => run.trainees.includes(name) && (run.isCompleted || run.hasActed !== false));

/** Groups the trainees who have begun a lab, and have never completed it, by where their latest run stopped. */
function listLabStops(lab: Lab): readonly CommonFinding[] {
  const completed = new Set(lab.runs.flatMap(({ isCompleted, trainees }) => (isCompleted ? trainees : [])));
  const occurrences = [...getLatestRuns(lab)].flatMap(([name, run]) => {
    const [finding] = run.findings ?? [];
    return finding && hasActed(lab, name) && !completed.has(name)
      ? { name, run, finding, isCorrected: false }
      : [];
  });
  return group('stuck', lab, occurrences, ({ run }) => run.stoppedAt?.id ?? '');
}

/** Lists the trainees who have not started a lab, or have changed nothing in it. */
export const listNotBegun = (lab: Lab): readonly string[] =>
  [
    ...new Set([...lab.unstarted, ...[...getLatestRuns(lab).keys()].filter((name) => !hasActed(lab, name))]),
  ].sort((a, b) => a.localeCompare(b));

const countWhere = ({ occurrences }: CommonFinding, matches: (one: Occurrence) => boolean): number =>
  occurrences.filter(matches).length;

const isOpen = ({ isCorrected }: Occurrence): boolean => !isCorrected;
const isFirst = ({ run, finding }: Occurrence): boolean => run.findings?.[0] === finding;

/** The largest group comes first. Ties go to the one that is less often corrected, and then keep the labs' order. */
const compare = (a: CommonFinding, b: CommonFinding): number =>
  b.occurrences.length - a.occurrences.length ||
  countWhere(b, isOpen) - countWhere(a, isOpen) ||
  countWhere(b, isFirst) - countWhere(a, isFirst);

/** Lists the mistakes, and then the objectives at which trainees are stuck (F7). */
export const listCommonFindings = (labs: readonly Lab[]): readonly CommonFinding[] =>
  [listLabMistakes, listLabStops].flatMap((list) => labs.flatMap(list).sort(compare));

/** Names a mistake, or the objective at which trainees are stuck. */
export function nameCommonFinding({ kind, example: { finding, run } }: CommonFinding): string {
  const objective = kind === 'stuck' && selectTranslation(run.stoppedAt?.titles ?? {}, i18n.language);
  return objective || nameFinding(finding);
}
