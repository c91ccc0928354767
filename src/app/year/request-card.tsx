import { useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import {
  findMaintenanceWindow,
  isRevisable,
  type ProposalAnswer,
  type RequestedProposal,
  ROLLBACK_MINUTES,
  toAnswerCommand,
  WINDOW_WEIGHT,
  type World,
} from '#domain';
import type { Session } from '#session';
import { submitWithFeedback } from '../play/rack-room/hardware-commands.ts';
import { CodeText } from '../shell/code-text.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { DialogActions, ModalDialog } from '../shell/controls/dialog.tsx';
import { PagePortal } from '../shell/controls/page-portal.tsx';
import { formatMinutes } from '../shell/design-scores-text.ts';
import { formatDayAndTime } from './year-text.ts';

interface RequestCardProps {
  readonly session: Session;
  readonly world: World;
  readonly proposal: RequestedProposal;
  /** Must move the focus, because the buttons are about to be removed. */
  readonly onAnswer: () => void;
}

const ANSWERS: readonly ProposalAnswer[] = ['now', 'window', 'never'];

/** Shows a change request for as long as it needs an answer, waits for its window or can be rolled back. */
export function RequestCard(props: RequestCardProps) {
  const { t } = useTranslation('proposals');
  const { id, state, request } = props.proposal;
  if (state === 'open') return <OpenRequest {...props} />;
  if (request.progress === 'failed') return <RollbackOffer {...props} />;
  if (request.progress !== 'waiting') return null;
  const { from } = findMaintenanceWindow(props.world.now);
  const values = { title: t(`change.${id}.title`), time: formatDayAndTime(from) };
  const isAhead = state === 'deferred' && props.world.now < from;
  return <p className="year-note">{t(isAhead ? 'request.scheduled' : 'request.delayed', values)}</p>;
}

function OpenRequest(props: RequestCardProps) {
  const { t } = useTranslation('proposals');
  const [isOpen, setOpen] = useState(false);
  const { id, request } = props.proposal;
  const title = t(request.isRevised ? 'request.revised' : 'request.title', {
    title: t(`change.${id}.title`),
  });
  const afterAnswer = () => {
    flushSync(() => setOpen(false));
    props.onAnswer();
  };
  return (
    <Card className="year-task" data-urgent>
      <h3>{title}</h3>
      <div className="app-row">
        <ActionButton size="small" onPress={() => setOpen(true)}>
          {t('request.open')}
        </ActionButton>
      </div>
      {isOpen && (
        <PagePortal>
          <ModalDialog size="wide" title={title} onClose={() => setOpen(false)}>
            <RequestFacts world={props.world} proposal={props.proposal} />
            <Answers {...props} onAnswer={afterAnswer} onClose={() => setOpen(false)} />
          </ModalDialog>
        </PagePortal>
      )}
    </Card>
  );
}

function RequestFacts({ world, proposal: { id, request } }: Pick<RequestCardProps, 'world' | 'proposal'>) {
  const { t } = useTranslation('proposals');
  const facts = {
    benefit: t(`change.${id}.benefit`),
    notice: t(`change.${id}.${request.isNeeded ? 'needed' : 'needless'}`),
    plan: t(`change.${id}.${request.isSafe ? 'safe' : 'unsafe'}`),
    risk: t(`change.${id}.risk`),
    downtime: t('request.downtime', {
      minutes: request.testMinutes,
      weighted: formatMinutes(request.testMinutes * WINDOW_WEIGHT),
      time: formatDayAndTime(findMaintenanceWindow(world.now).from),
    }),
  };
  return (
    <div className="year-request">
      <dl>
        {Object.entries(facts).map(([key, text]) => (
          <div key={key}>
            <dt>
              {t(`request.fact.${key as keyof typeof facts}`, { due: formatDayAndTime(request.dueAt) })}
            </dt>
            <dd>
              <CodeText text={text} />
            </dd>
          </div>
        ))}
      </dl>
      <details>
        <summary>{t('card.check')}</summary>
        <p>{t('request.guide')}</p>
        <p>
          <CodeText text={t(`change.${id}.check`)} />
        </p>
      </details>
    </div>
  );
}

function Answers({
  session,
  world,
  proposal,
  onAnswer,
  onClose,
}: RequestCardProps & { readonly onClose: () => void }) {
  const { t } = useTranslation('proposals');
  const answer = (choice: ProposalAnswer) => {
    const { request } = proposal;
    const willRevise = choice === 'never' && !request.isSafe && isRevisable(world, request);
    const isLate = choice === 'window' && findMaintenanceWindow(world.now).from > request.dueAt;
    const reply = willRevise ? 'revise' : isLate ? 'lateWindow' : choice;
    submitWithFeedback(session, toAnswerCommand(proposal, choice), () => t(`request.reply.${reply}`));
    onAnswer();
  };
  return (
    <DialogActions>
      <ActionButton onPress={onClose}>{t('request.close')}</ActionButton>
      {ANSWERS.map((choice) => (
        <ActionButton key={choice} onPress={() => answer(choice)}>
          {t(`request.answer.${choice}`)}
        </ActionButton>
      ))}
    </DialogActions>
  );
}

function RollbackOffer({ session, proposal: { id }, onAnswer }: RequestCardProps) {
  const { t } = useTranslation('proposals');
  const rollBack = () => {
    submitWithFeedback(session, { type: 'rollBackChange', proposal: id }, () => t('request.reply.rollback'));
    onAnswer();
  };
  return (
    <Card className="year-task" data-urgent>
      <h3>{t('rollback.title', { title: t(`change.${id}.title`) })}</h3>
      <p>
        <CodeText text={t(`change.${id}.lesson`)} />
      </p>
      <p>{t('rollback.offer', { minutes: ROLLBACK_MINUTES })}</p>
      <div className="app-row">
        <ActionButton size="small" onPress={rollBack}>
          {t('rollback.accept')}
        </ActionButton>
      </div>
    </Card>
  );
}
