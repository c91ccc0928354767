import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { listProposals, PROPOSAL_FAULT, type ShiftProposalId, type World } from '#domain';
import { listShiftIncidents, lostUserMs } from '#domain/selectors';
import { formatClock, formatPercent } from '#i18n';
import { getParSoFar, type Session } from '#session';
import type { Game } from '../../../game/game.ts';
import { Card } from '../../../shell/controls/card.tsx';
import { formatSimulatedClock } from '../clock-text.ts';
import { DiagnosisFields } from '../incident/diagnosis-fields.tsx';
import { ProposalCard } from '../proposal-card.tsx';
import './shift.css';

/** The share of the downtime budget below which its meter shows a warning. */
const LOW_BUDGET = 0.25;

/** Returns the share of par that is left, or null if par is unknown. */
function useBudgetLeft(session: Session, world: World): number | null {
  const { entries, open } = world.ledger;
  const outageStart = Math.min(...Object.values(open).map(({ began }) => began));
  const settledEntries = entries.filter(({ from }) => from < outageStart).length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: par can require a replay, so it is updated only after each outage
  const par = useMemo(() => getParSoFar(session), [session, settledEntries]);
  if (par === null) return null;
  const lost = lostUserMs(world);
  return lost === 0 ? 1 : Math.max(0, 1 - lost / par);
}

/** Shows the time left and the downtime budget. Par is shown as a share, because its size would reveal what lies ahead. */
export function ShiftStatus({ session, world }: { readonly session: Session; readonly world: World }) {
  const { t } = useTranslation('shift');
  const left = useBudgetLeft(session, world);
  const leftMs = Math.ceil((world.goal.deadlineMs - world.now) / 1000) * 1000;
  return (
    <dl className="shift-status">
      <div>
        <dt>{t('status.time')}</dt>
        <dd>{leftMs > 0 ? formatClock(leftMs).replace(/^00:|^0/, '') : t('status.over')}</dd>
      </div>
      {left !== null && (
        <div data-tone={left === 0 ? 'alarm' : left < LOW_BUDGET ? 'warning' : 'good'}>
          <dt>{t('status.budget')}</dt>
          <dd>
            {left === 0 ? t('status.usedUp') : t('status.left', { percent: formatPercent(left, 0) })}
            <span className="shift-meter" aria-hidden="true">
              <span style={{ inlineSize: `${100 * left}%` }} />
            </span>
          </dd>
        </div>
      )}
    </dl>
  );
}

/** Shows the colleague's proposal until it is answered, and their note if a problem follows from the answer. */
export function ShiftProposal({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation(['shift', 'proposals']);
  const [proposal] = listProposals(world);
  if (proposal === undefined) return null;
  const hasProblem = world.goal.incident?.causes.some(({ id }) => id === PROPOSAL_FAULT) === true;
  if (!hasProblem && (proposal.state !== 'open' || !game.can.controls)) return null;
  return (
    <section className="side-part" aria-labelledby="shift-colleague">
      <h2 className="app-eyebrow" id="shift-colleague">
        {t('shift:colleague.title')}
      </h2>
      {hasProblem ? (
        <Card className="proposal">
          <h3>{t('shift:colleague.note')}</h3>
          <p>{t(`shift:problem.${proposal.id as ShiftProposalId}.note`)}</p>
        </Card>
      ) : (
        <ProposalCard
          session={game.session}
          proposal={proposal}
          approvalText={t('shift:colleague.approved')}
          onAnswer={() => document.querySelector<HTMLElement>('.side-pager button')?.focus()}
        />
      )}
    </section>
  );
}

/** Asks for one diagnosis for each incident of the shift. */
export function ShiftDiagnoses({ world }: { readonly world: World }) {
  const { t } = useTranslation('shift');
  return (
    <>
      <p className="app-text">
        <strong>{t('report.scope')}</strong>
      </p>
      {listShiftIncidents(world).map(({ id, at }, index) => (
        <fieldset key={id} className="shift-incident">
          <legend>
            {at === 0
              ? t('report.inherited', { number: index + 1 })
              : t('report.incident', {
                  number: index + 1,
                  time: formatSimulatedClock(world, at).slice(0, 5),
                })}
          </legend>
          <DiagnosisFields world={world} />
        </fieldset>
      ))}
    </>
  );
}
