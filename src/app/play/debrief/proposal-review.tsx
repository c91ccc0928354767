import { useTranslation } from 'react-i18next';
import { listProposals, PROPOSAL_FAULT, proposalSpecs, type ShiftProposalId, type World } from '#domain';
import { CodeText } from '../../shell/code-text.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';

/** Explains the proposal of a finished shift: the right answer, and what followed from the trainee's. */
export function ProposalReview({ world }: { readonly world: World }) {
  const { t } = useTranslation(['shift', 'proposals']);
  const [proposal] = listProposals(world);
  if (proposal === undefined) return null;
  const id = proposal.id as ShiftProposalId;
  const answer = proposal.state === 'approved' || proposal.state === 'refused' ? proposal.state : 'expired';
  const { isGood } = proposalSpecs[id];
  const problem = world.goal.incident?.causes.find((cause) => cause.id === PROPOSAL_FAULT);
  const isRight = isGood === (answer === 'approved');
  return (
    <SectionCard className="debrief-card case-card" title={t('shift:review.title')}>
      <p>
        <strong>{t(`proposals:change.${id}.title`)}</strong>{' '}
        <span className="case-tag" data-tone={isRight ? (answer === 'expired' ? 'mixed' : 'good') : 'bad'}>
          {t(`shift:review.answer.${answer}`)}
        </span>
      </p>
      <p>
        {t(isGood ? 'shift:review.good' : 'shift:review.bad')}{' '}
        <CodeText text={t(`proposals:change.${id}.lesson`)} />
      </p>
      {problem !== undefined && (
        <>
          <p>{t('shift:review.reported', { note: t(`shift:problem.${id}.note`) })}</p>
          <p>
            <strong>{t('shift:review.fix')}</strong> <CodeText text={t(`shift:problem.${id}.fix`)} />
          </p>
        </>
      )}
    </SectionCard>
  );
}
