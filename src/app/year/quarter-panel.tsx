import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type AnnouncedChange,
  findDelegableNode,
  findMaintenanceWindow,
  findOpenChange,
  getYear,
  hasRequest,
  type IncidentStatus,
  listRepairTickets,
  listYearIncidents,
  needsDiagnosis,
  type Proposal,
  type World,
} from '#domain';
import type { Session } from '#session';
import type { Game } from '../game/game.ts';
import { useThrottledWorld } from '../game/use-frame.ts';
import { submitWithFeedback } from '../play/rack-room/hardware-commands.ts';
import { listRecoverySteps } from '../play/recovery/recovery-steps.ts';
import { explainRepair, toProblem } from '../play/recovery/repair-text.ts';
import { DiagnosisFields, readDiagnosis } from '../play/room/incident/diagnosis-fields.tsx';
import { listSuspects } from '../play/room/incident/suspects.ts';
import { ProposalCard } from '../play/room/proposal-card.tsx';
import { CodeText } from '../shell/code-text.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { ModalForm } from '../shell/controls/dialog.tsx';
import { PagePortal } from '../shell/controls/page-portal.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { EndYearButton } from './end-year-button.tsx';
import { RequestCard } from './request-card.tsx';
import { describeDiagnosis } from './story-text.ts';
import { describeChange, formatDay, formatDayAndTime, formatIncident } from './year-text.ts';

/** A consultant has named the fault, or it is what a missed deadline has left. */
const isFixKnown = ({ isOpen, isExplained, source, faultKind }: IncidentStatus): boolean =>
  isOpen && (isExplained || (source === 'change' && faultKind !== 'utility'));

const focusSkipButton = () => document.querySelector<HTMLElement>('.top-next')?.focus();

/** The repair is worked out again after each command, and not on every frame. */
function Repair({ session, incident }: { readonly session: Session; readonly incident: IncidentStatus }) {
  const { language } = useTranslation('year').i18n;
  const commandCount = session.deeds().length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a command or the language changes the text
  const text = useMemo(
    () => explainRepair(session.frame().world, toProblem(incident)),
    [session, commandCount, language],
  );
  return <CodeText text={text} />;
}

/** Lists what the quarter asks of the trainee. */
export function QuarterPanel({ game }: { readonly game: Game }) {
  const { t } = useTranslation('year');
  const { session } = game;
  const world = useThrottledWorld(session);
  const { proposals, money } = getYear(world);
  const change = findOpenChange(world);
  const incidents = listYearIncidents(world);
  const [recoveryStep] = listRecoverySteps(world);
  return (
    <section className="side-part year-stack" aria-labelledby="year-quarter">
      <h2 className="app-eyebrow" id="year-quarter">
        {t('quarter.title')}
      </h2>
      <EndYearButton session={session} />
      {recoveryStep !== undefined && (
        <Card className="year-task" data-urgent>
          <h3>{t('recovery.title')}</h3>
          <p>
            <CodeText text={recoveryStep} />
          </p>
        </Card>
      )}
      {proposals.map((proposal) => (
        <ProposalTask key={proposal.at} session={session} world={world} proposal={proposal} />
      ))}
      {incidents
        .filter(isFixKnown)
        .toReversed()
        .map((incident) => (
          <Card key={incident.id} className="year-task">
            <h3>
              {t(incident.isExplained ? 'consultant.finding' : 'quarter.unfinished', {
                fault: formatIncident(incident),
              })}
            </h3>
            <p>
              <Repair session={session} incident={incident} />
            </p>
          </Card>
        ))}
      {listRepairTickets(world).map(({ id, device, dueAt, isPredicted }) => (
        <Card key={id} className="year-task" data-urgent={isPredicted || dueAt < world.now}>
          <h3>{t('ticket.title', { device })}</h3>
          <p>
            {isPredicted
              ? t('ticket.predicted')
              : t(dueAt < world.now ? 'ticket.overdue' : 'ticket.due', { due: formatDayAndTime(dueAt) })}
          </p>
        </Card>
      ))}
      {incidents.filter(needsDiagnosis).map((incident) => (
        <ReportCard key={incident.id} game={game} world={world} incident={incident} />
      ))}
      {change !== undefined && <ChangeCard session={session} world={world} change={change} />}
      <WindowStatus world={world} />
      <p className="year-note">
        {money < 0
          ? t('quarter.debt', { money: formatDollars(-money) })
          : t('quarter.money', { money: formatDollars(money) })}
      </p>
    </section>
  );
}

function ProposalTask(props: {
  readonly session: Session;
  readonly world: World;
  readonly proposal: Proposal;
}) {
  const { t } = useTranslation('year');
  const { session, world, proposal } = props;
  if (hasRequest(proposal))
    return <RequestCard session={session} world={world} proposal={proposal} onAnswer={focusSkipButton} />;
  if (proposal.state !== 'open') return null;
  return (
    <ProposalCard
      session={session}
      proposal={proposal}
      approvalText={t('quarter.approved')}
      onAnswer={focusSkipButton}
    />
  );
}

function ChangeCard(props: {
  readonly session: Session;
  readonly world: World;
  readonly change: AnnouncedChange;
}) {
  const { t } = useTranslation('year');
  const { session, world, change } = props;
  const node = findDelegableNode(world)?.name;
  const delegate = () => {
    submitWithFeedback(session, { type: 'delegateChange' }, () => t('quarter.delegated'));
    focusSkipButton();
  };
  return (
    <Card className="year-task">
      <h3>{t(`change.${change.kind}.title`)}</h3>
      <p>{describeChange(change)}</p>
      {change.pendingNodes.length > 0 && (
        <p className="year-note">{t('quarter.pending', { nodes: change.pendingNodes.join(', ') })}</p>
      )}
      {node !== undefined && (
        <div className="app-row">
          <ActionButton size="small" onPress={delegate}>
            {t('quarter.delegate', { node })}
          </ActionButton>
        </div>
      )}
    </Card>
  );
}

function ReportCard(props: {
  readonly game: Game;
  readonly world: World;
  readonly incident: IncidentStatus;
}) {
  const { t } = useTranslation('year');
  const { game, world, incident } = props;
  const [isOpen, setOpen] = useState(false);
  // A latent fault can be much older than its outage, and its own date would give it away.
  const day = formatDay(incident.outageAt ?? 0);
  const submit = (form: FormData) => {
    const diagnosis = readDiagnosis(form);
    submitWithFeedback(
      game.session,
      { type: 'diagnoseIncident', incident: incident.id, ...diagnosis },
      (after) => describeDiagnosis(after, { ...incident, diagnosis }),
    );
  };
  return (
    <Card className="year-task">
      <h3>{t('report.title', { day })}</h3>
      <p>{t('report.lead')}</p>
      <div className="app-row">
        <ActionButton size="small" onPress={() => setOpen(true)}>
          {t('report.open')}
        </ActionButton>
      </div>
      {isOpen && (
        <PagePortal>
          <ModalForm
            title={t('report.title', { day })}
            submitLabel={t('report.submit')}
            onSubmit={submit}
            onClose={() => setOpen(false)}
          >
            <DiagnosisFields world={world} initial={listSuspects(game).at(-1)} />
          </ModalForm>
        </PagePortal>
      )}
    </Card>
  );
}

function WindowStatus({ world }: { readonly world: World }) {
  const { t } = useTranslation('year');
  const { from, to } = findMaintenanceWindow(world.now);
  return from <= world.now ? (
    <p className="year-window-open">{t('window.open', { time: formatDayAndTime(to) })}</p>
  ) : (
    <p className="year-note">{t('window.next', { time: formatDayAndTime(from) })}</p>
  );
}
