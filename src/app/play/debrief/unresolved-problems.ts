import { describeWeakness, localizeEnumValue } from '#content';
import { isAcceptable, listUnrepairedFaults, listWeaknesses, type ScoreReport, type World } from '#domain';
import { listCurrentRiskReasons, listLatentDefects, rows, toDisplayedRisks } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { CauseFinding } from './case-analysis.ts';
import { formatCauseName } from './case-cards.tsx';
import type { EventFormatter } from './event-formatter.ts';
import { describeOpenInjectedFaults } from './injected-faults.ts';
import { listUnrepairedFaultEvents } from './unrepaired-faults.ts';

interface EndedRun {
  readonly world: World;
  readonly report: ScoreReport;
  readonly formatEvent: EventFormatter;
}

/** Describes the remaining weaknesses and unfinished jobs. A fault already explains its own target, and a latent defect is listed as such. */
function describeOpenWork(world: World): readonly string[] {
  const hits = listUnrepairedFaults(world).map(({ hit }) => hit);
  const defects: readonly string[] = listLatentDefects(world).map(({ defect }) => defect);
  const weaknesses = listWeaknesses(world).filter(
    (one) => !hits.includes(one.subject) && !defects.includes(one.weakness) && !isAcceptable(world, one),
  );
  const jobs = rows(world, 'job').filter(({ state }) => state === 'running');
  return [
    ...weaknesses.map((one) => describeWeakness(one, translate)),
    ...jobs.map(({ jobKind, node }) =>
      t('debrief:broken.runningJob', {
        job: localizeEnumValue('jobKind', jobKind, translate),
        node: world.entities.node[node]?.name ?? '',
      }),
    ),
  ];
}

/**
 * Describes the unfixed causes, the unrepaired faults that no cause accounts for, the latent defects, and what
 * else an unfinished run left open. If a completed case has none of these, it describes the remaining risk.
 */
export function listUnresolvedProblems(
  { world, report, formatEvent }: EndedRun,
  findings: readonly CauseFinding[],
): readonly string[] {
  if (report.outcome === 'running') return [];
  const isUnfinished = report.outcome === 'lost' || (report.assessment?.undoneObjectives.length ?? 0) > 0;
  const listed = findings.flatMap(({ cause }) => (cause.fixed.length > 0 ? (cause.fault ?? []) : []));
  // A lab injects its failures to test the trainee's work. Once it is completed, they are not left undone.
  const faults = isUnfinished || findings.length > 0 ? listUnrepairedFaultEvents(world, listed) : [];
  const problems = [
    ...findings
      .filter(({ isUnfixed }) => isUnfixed)
      .map((finding) => t('debrief:broken.cause', { name: formatCauseName(finding.cause) })),
    ...faults.map(formatEvent),
    ...describeOpenInjectedFaults({ world, formatEvent }),
    ...listLatentDefects(world).map(({ defect, subject }) =>
      t(`debrief:broken.defect.${defect}`, { subject }),
    ),
    ...(isUnfinished ? describeOpenWork(world) : []),
  ];
  if (problems.length > 0 || findings.length === 0 || isUnfinished) return problems;
  const risks = toDisplayedRisks(world, listCurrentRiskReasons(world)).map((one) =>
    t(`room:play.risk.${one}`),
  );
  return risks.length === 0 ? [] : [t('debrief:broken.atRisk', { risks: risks.join(', ') })];
}
