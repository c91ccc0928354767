import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { type Diagnosis, listProposals, PROPOSAL_FAULT, type ShiftProposalId, type World } from '#domain';
import { listShiftIncidents, lostUserMs } from '#domain/selectors';
import { formatClock, formatPercent } from '#i18n';
import type { Session } from '#session';
import type { Game } from '../../../game/game.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { formatSimulatedClock } from '../clock-text.ts';
import { DiagnosisFields } from '../incident/diagnosis-fields.tsx';
import { ProposalCard } from '../proposal-card.tsx';
import { useShiftPar } from './use-shift-par.ts';
import './shift.css';

/** The share of the downtime budget below which its meter shows a warning. */
const LOW_BUDGET = 0.25;

/** Returns the share of par that is left, or null if par is unknown or the shift is not in real time. */
function useBudgetLeft(session: Session, world: World): number | null {
  const par = useShiftPar(session, world);
  if (par === null) return null;
  const lost = lostUserMs(world);
  return lost === 0 ? 1 : Math.max(0, 1 - lost / par);
}

interface ShiftProps {
  readonly game: Game;
  readonly world: World;
}

/** Extends the objective bar, which is visible in every view. */
export function ShiftStatus({ game, world }: ShiftProps) {
  return (
    <>
      {world.now < world.goal.deadlineMs && <TimeAndBudget session={game.session} world={world} />}
      <ColleagueButton game={game} world={world} />
    </>
  );
}

/** Par is shown as a share, because its size would reveal what lies ahead. */
function TimeAndBudget({ session, world }: { readonly session: Session; readonly world: World }) {
  const { t } = useTranslation('shift');
  const left = useBudgetLeft(session, world);
  const leftMs = Math.ceil((world.goal.deadlineMs - world.now) / 1000) * 1000;
  return (
    <dl className="shift-status" tabIndex={-1}>
      <div>
        <dt>{t('status.time')}</dt>
        <dd>{formatClock(leftMs).replace(/^00:|^0/, '')}</dd>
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

/** Opens the colleague's proposal until it is answered, or their note if a problem has followed from it. */
function ColleagueButton({ game, world }: ShiftProps) {
  const { t } = useTranslation('shift');
  const [isOpen, setOpen] = useState(false);
  const closeButton = useRef<HTMLButtonElement>(null);
  // A second press of Enter must not approve the change.
  useEffect(() => {
    if (isOpen) closeButton.current?.focus();
  }, [isOpen]);
  const [proposal] = listProposals(world);
  const hasProblem = world.goal.incident?.causes.some(({ id }) => id === PROPOSAL_FAULT) === true;
  if (
    proposal === undefined ||
    !game.can.controls ||
    !game.roles.lead ||
    (!hasProblem && proposal.state !== 'open')
  )
    return null;
  const kind = hasProblem ? 'note' : 'proposal';
  const close = () => setOpen(false);
  const afterAnswer = () => {
    flushSync(close);
    document.querySelector<HTMLElement>('.shift-status')?.focus();
  };
  return (
    <div className="shift-colleague">
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {t(`colleague.${kind}.open`)}
      </ActionButton>
      {isOpen && (
        <ModalDialog title={t(`colleague.${kind}.title`)} onClose={close}>
          {hasProblem ? (
            <p className="app-text">{t(`problem.${proposal.id as ShiftProposalId}.note`)}</p>
          ) : (
            <>
              <ProposalCard
                session={game.session}
                proposal={proposal}
                approvalText={t('colleague.approved')}
                onAnswer={afterAnswer}
              />
              <p className="app-text">{t('colleague.due')}</p>
            </>
          )}
          <DialogActions>
            <ActionButton ref={closeButton} onPress={close}>
              {t(`colleague.${kind}.close`)}
            </ActionButton>
          </DialogActions>
        </ModalDialog>
      )}
    </div>
  );
}

/** Asks for one diagnosis for each incident of the shift. */
export function ShiftDiagnoses({
  world,
  suspects,
}: {
  readonly world: World;
  readonly suspects: readonly Diagnosis[];
}) {
  const { t } = useTranslation('shift');
  return (
    <>
      <p className="app-text">{t('report.scope')}</p>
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
          <DiagnosisFields world={world} initial={suspects[index]} />
        </fieldset>
      ))}
    </>
  );
}
