import { useTranslation } from 'react-i18next';
import {
  describeCause,
  describeClue,
  describeComponent,
  describeRemainingProblems,
  translateFor,
} from '#content';
import {
  type IncidentCause,
  type LocatedClue,
  type PortId,
  PROPOSAL_FAULT,
  type ScoreReport,
  type World,
} from '#domain';
import {
  type DiagnosedIncident,
  isFixUnconfirmed,
  listCauseComponents,
  listFixGaps,
  listFixWeaknesses,
} from '#domain/selectors';
import { translate } from '#i18n';
import { formatPortName } from '#report';
import type { Session } from '#session';
import { CodeText } from '../../shell/code-text.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { formatPartName } from '../rack-room/part-text.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';
import { formatEntryTime } from '../room/incident/entry-time.ts';
import { EvidenceList } from '../room/incident/evidence-list.tsx';
import type { CauseFinding } from './case-analysis.ts';
import './case-cards.css';

interface CaseProps {
  readonly findings: readonly CauseFinding[];
  readonly world: World;
}

/**
 * Names a cause in the terms of the incident report, as in "Clock skew (NODE2)". A failed part is named instead of
 * its device, because several parts of one device can fail.
 */
export function formatCauseName(cause: IncidentCause): string {
  const [component] = listCauseComponents(cause);
  const [part, ...otherParts] = cause.fixed.flatMap((condition) =>
    condition.kind === 'partsHealthy' && condition.name?.startsWith(`${component}/`) ? condition.name : [],
  );
  const isOnePart = part !== undefined && otherParts.length === 0;
  return describeCause(cause.kind, isOnePart ? formatPartName(part) : component, translate);
}

/** Explains what went wrong, starting with the root cause, and grades the trainee's diagnosis. */
export function RootCauseCard({ findings, world, report }: CaseProps & { readonly report: ScoreReport }) {
  const { t } = useTranslation('debrief');
  const roots = findings.filter(({ cause }) => cause.role === 'root');
  const others = findings.filter(({ cause }) => cause.role !== 'root');
  const incidents = report.diagnosis?.incidents;
  const injected = incidents?.filter(({ id }) => roots.every(({ cause }) => cause.id !== id)) ?? [];
  const list = (causes: readonly CauseFinding[]) => (
    <ul className="case-list">
      {causes.map((finding) => (
        <CauseItem
          key={finding.cause.id}
          finding={finding}
          world={world}
          isGold={report.medal === 'gold'}
          incident={incidents?.find(({ id }) => id === finding.cause.id)}
        />
      ))}
    </ul>
  );
  return (
    <SectionCard
      className="debrief-card case-card"
      title={t('causes.title', { count: Math.max(1, roots.length) })}
    >
      {roots.length === 0 ? <p>{t('causes.none')}</p> : list(roots)}
      {injected.map(({ id, at, diagnosis }) => (
        <div key={id}>
          <strong>{t('diagnosis.injected', { time: formatSimulatedClock(world, at) })}</strong>
          <DiagnosisResult diagnosis={diagnosis ?? undefined} />
        </div>
      ))}
      {report.outcome === 'won' && incidents === undefined && (
        <DiagnosisResult diagnosis={report.diagnosis} />
      )}
      {others.length > 0 && (
        <>
          <h3>{t('causes.others')}</h3>
          {list(others)}
        </>
      )}
    </SectionCard>
  );
}

function CauseItem(props: {
  readonly finding: CauseFinding;
  readonly world: World;
  /** Gold proves that no remaining repair was required. */
  readonly isGold: boolean;
  /** Present if the report asked for a diagnosis of this cause. */
  readonly incident: DiagnosedIncident | undefined;
}) {
  const { finding, world, incident } = props;
  const { t } = useTranslation('debrief');
  const { id, role, fault, occurredAt } = finding.cause;
  // A root cause that shares its trigger's fault existed earlier, and that fault only exposed it.
  const wasLatent =
    role === 'root' &&
    fault !== undefined &&
    world.goal.incident?.causes.some((other) => other.role === 'trigger' && other.fault === fault);
  const gaps = finding.isUnfixed
    ? describeRemainingProblems(
        listFixGaps(world, finding.cause),
        listFixWeaknesses(world, finding.cause),
        translate,
      )
    : [];
  const openState = isFixUnconfirmed(world, finding.cause) ? 'unconfirmed' : 'unfixed';
  const facts = [
    role === 'root' ? null : t(`causes.role.${role}`),
    occurredAt === null || (fault === undefined && occurredAt === 0)
      ? t('causes.fromStart')
      : t(wasLatent ? 'causes.tookEffect' : 'causes.occurred', {
          time: formatSimulatedClock(world, occurredAt),
        }),
    finding.isRepairOrdered ? t('causes.ordered') : null,
    finding.isUnfixed && !finding.isRepairOrdered && props.isGold ? t('causes.optional') : null,
  ];
  return (
    <li>
      <p>
        <strong>{formatCauseName(finding.cause)}</strong>{' '}
        {finding.isUnfixed && (
          <span className="case-tag" data-tone="bad">
            {t(finding.cause.fixedAt === null ? `causes.${openState}` : 'causes.undone')}
          </span>
        )}
      </p>
      {finding.summary !== null && (
        <p>
          {gaps.length > 0 && `${t('causes.original')} `}
          <span lang={finding.lang}>
            <CodeText text={finding.summary} />
          </span>
        </p>
      )}
      {id === PROPOSAL_FAULT && <p>{t('causes.fromProposal')}</p>}
      {gaps.length > 0 && <p>{[t('causes.remaining'), ...gaps].join(' ')}</p>}
      <p className="debrief-when">{facts.filter((fact) => fact !== null).join(' · ')}</p>
      {incident !== undefined && <DiagnosisResult diagnosis={incident.diagnosis ?? undefined} />}
    </li>
  );
}

const toneByGrade = { correct: 'good', partial: 'mixed', incorrect: 'bad' } as const;

function DiagnosisResult({ diagnosis }: { readonly diagnosis: ScoreReport['diagnosis'] }) {
  const { t } = useTranslation(['debrief', 'incident']);
  if (diagnosis === undefined) return <p className="case-diagnosis">{t('debrief:diagnosis.none')}</p>;
  const { grade, cause, component, isCauseCorrect, namedRole } = diagnosis;
  return (
    <div className="case-diagnosis">
      <p>
        {t('debrief:diagnosis.yours', {
          cause: t(`incident:cause.${cause}`),
          component: describeComponent(component, translate),
        })}{' '}
        <span className="case-tag" data-tone={toneByGrade[grade]}>
          {t(`incident:grade.${grade}`)}
        </span>
      </p>
      {diagnosis.isInjected && <p>{t('incident:namedInjectedFault')}</p>}
      {namedRole !== undefined && <p>{t(`debrief:diagnosis.named.${namedRole}`)}</p>}
      {namedRole !== 'trigger' && grade === 'partial' && (
        <p>{t(isCauseCorrect ? 'debrief:diagnosis.wrongComponent' : 'debrief:diagnosis.wrongCause')}</p>
      )}
    </div>
  );
}

/** Replaces a port ID or a part name with the name that the rack room displays. */
function withPortName(world: World, clue: LocatedClue): LocatedClue {
  if (clue.kind === 'amberLed' || clue.kind === 'flashingLed')
    return { ...clue, name: formatPartName(clue.name) };
  return clue.kind === 'emptyPort' || clue.kind === 'linkLight'
    ? { ...clue, name: formatPortName(world, clue.name as PortId) }
    : clue;
}

/** Shows where each cause could be seen, and the evidence that the trainee pinned. */
export function CluesCard({ findings, world, session }: CaseProps & { readonly session: Session }) {
  const { t } = useTranslation('debrief');
  const withClues = findings.filter(({ clues }) => clues.length > 0);
  const hasEvidence = (world.goal.incident?.evidence.length ?? 0) > 0;
  const hasLogEntry = withClues.some(({ clues }) => clues.some(({ clue }) => 'at' in clue));
  const formatTime = (at: number) => formatEntryTime(world, at);
  if (withClues.length === 0 && !hasEvidence) return null;
  return (
    <SectionCard className="debrief-card case-card" title={t('clues.title')}>
      {withClues.map((finding) => (
        <div key={finding.cause.id}>
          {findings.length > 1 && <h3>{formatCauseName(finding.cause)}</h3>}
          <ul className="case-steps">
            {finding.clues.map(({ clue, isPinned }) => (
              <li key={JSON.stringify(clue)}>
                <CodeText
                  text={describeClue(withPortName(world, clue), translateFor(world, translate), formatTime)}
                />{' '}
                {isPinned && (
                  <span className="case-tag" data-tone="good">
                    {t('clues.pinned')}
                  </span>
                )}
              </li>
            ))}
          </ul>
        </div>
      ))}
      {hasLogEntry && <p className="debrief-when">{t('clues.localTime')}</p>}
      {hasEvidence && (
        <div>
          <h3>{t('clues.evidence')}</h3>
          <EvidenceList session={session} world={world} canRemove={false} />
        </div>
      )}
    </SectionCard>
  );
}

/** Lists the repair steps for each cause that needed one. */
export function RightFixCard({ findings }: Pick<CaseProps, 'findings'>) {
  const { t } = useTranslation('debrief');
  const withFix = findings.filter(({ fix }) => fix.length > 0);
  if (withFix.length === 0) return null;
  return (
    <SectionCard className="debrief-card case-card" title={t('fix.title')}>
      {withFix.map((finding) => (
        <div key={finding.cause.id}>
          {findings.length > 1 && <h3>{formatCauseName(finding.cause)}</h3>}
          <ol className="case-steps" data-numbered={finding.fix.length > 1} lang={finding.lang}>
            {finding.fix.map((step) => (
              <li key={step}>
                <CodeText text={step} />
              </li>
            ))}
          </ol>
        </div>
      ))}
    </SectionCard>
  );
}
