import type { ClassFindings, ReportedFinding, ReviewedRun } from '#classroom';
import { findTopicOfFinding } from '../../../platform/progress/find-topic.ts';
import { countById } from '../presenter/tallies.ts';
import { nameFinding } from './finding-name.ts';

/** One trainee's latest run with a finding. */
export interface Occurrence {
  readonly name: string;
  readonly run: ReviewedRun;
  readonly finding: ReportedFinding;
  /** Whether the trainee has since completed the lab without it. */
  readonly isCorrected: boolean;
}

/** A finding and the trainees who have it, in one lab. */
export interface CommonFinding {
  readonly key: string;
  readonly activity: string;
  readonly topic: string | null;
  readonly occurrences: readonly Occurrence[];
  /** An occurrence with the most frequent wording. The others can concern different objects. */
  readonly example: Occurrence;
  /** The number of trainees who have an attempt at the lab. */
  readonly participants: number;
}

/** After a run's first finding, these kinds usually describe what followed from it. */
const CONSEQUENCES: readonly ReportedFinding['kind'][] = [
  'exposure',
  'missingPart',
  'omittedStep',
  'openProblem',
  'waiting',
];

/** Keeps one mistake from filling the list with its consequences. */
const listMistakes = ({ findings }: ReviewedRun): readonly ReportedFinding[] =>
  (findings ?? []).filter(
    (one, index) => index === 0 || !CONSEQUENCES.includes(one.kind) || ('isInitial' in one && one.isInitial),
  );

function listLabFindings({ activity, levelId, runs }: ClassFindings['labs'][number]): CommonFinding[] {
  const groups = new Map<string, { topic: string | null; byName: Map<string, Occurrence> }>();
  const ordered = runs.toSorted((a, b) => a.attempt - b.attempt);
  const latest = new Map(ordered.flatMap((run) => run.trainees.map((name) => [name, run] as const)));
  // Of several findings with the same ID, the run's first one is kept.
  for (const run of ordered)
    for (const finding of listMistakes(run).toReversed()) {
      // An omitted power cord and an omitted network cable have the same ID.
      const topic = findTopicOfFinding(finding, levelId);
      const key = `${activity} ${finding.id} ${topic}`;
      const group = groups.get(key) ?? { topic, byName: new Map<string, Occurrence>() };
      groups.set(key, group);
      for (const name of run.trainees) {
        const last = latest.get(name) ?? run;
        const isCorrected = last.isCompleted && last.findings?.every(({ id }) => id !== finding.id) === true;
        group.byName.set(name, { name, run, finding, isCorrected });
      }
    }
  return [...groups].flatMap(([key, { topic, byName }]) => {
    const occurrences = [...byName.values()].sort((a, b) => a.name.localeCompare(b.name));
    const [example] = countById(occurrences.map((one) => ({ ...one, id: nameFinding(one.finding) })));
    return example ? { key, activity, topic, occurrences, example, participants: latest.size } : [];
  });
}

const countWhere = ({ occurrences }: CommonFinding, matches: (one: Occurrence) => boolean): number =>
  occurrences.filter(matches).length;

const isOpen = ({ isCorrected }: Occurrence): boolean => !isCorrected;
const isFirst = ({ run, finding }: Occurrence): boolean => run.findings?.[0] === finding;

/** Lists the findings that the most trainees have first. Ties go to the one that is less often corrected. */
export const listCommonFindings = (labs: ClassFindings['labs']): readonly CommonFinding[] =>
  labs
    .flatMap(listLabFindings)
    .sort(
      (a, b) =>
        b.occurrences.length - a.occurrences.length ||
        countWhere(b, isOpen) - countWhere(a, isOpen) ||
        countWhere(b, isFirst) - countWhere(a, isFirst) ||
        a.key.localeCompare(b.key),
    );
