import { useTranslation } from 'react-i18next';
import { findOpenChange, getYear, type World } from '#domain';
import { Portrait } from '../play/office/portrait.tsx';
import { RiskList } from '../play/room/risks/risk-list.tsx';
import { CodeText } from '../shell/code-text.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { listRemarks } from './customer-reaction.ts';
import type { StoryLine } from './story-text.ts';
import { listWarnings } from './warnings.ts';
import { describeChange } from './year-text.ts';

/** A review's meeting ends with the coming quarter's change and threats. */
function Outlook({ world }: { readonly world: World }) {
  const { t } = useTranslation('year');
  const change = findOpenChange(world);
  const warnings = listWarnings(world);
  if (change === undefined && warnings.length === 0) return null;
  return (
    <div className="year-stack">
      <h3>{t('review.ahead')}</h3>
      {change !== undefined && (
        <p>
          <strong>{t('review.announced', { change: t(`change.${change.kind}.title`) })}</strong>{' '}
          {describeChange(change)}
        </p>
      )}
      <RiskList lines={warnings.map((text) => ({ tone: 'warning', text }))} />
    </div>
  );
}

/** The meeting with the customer, at a review or after the year. */
export function Conversation({
  world,
  lines,
}: {
  readonly world: World;
  readonly lines: readonly StoryLine[];
}) {
  const { t } = useTranslation('year');
  return (
    <SectionCard className="debrief-card year-stack" title={t('reaction.title')}>
      {listRemarks(world, lines).map(({ speaker, text }) => (
        <p key={text} className="year-remark" data-speaker={speaker}>
          {speaker === 'customer' && <Portrait character="headOfIt" />}
          <strong>{t(`reaction.${speaker}`)}</strong>{' '}
          <CodeText text={speaker === 'customer' ? t('reaction.quote', { text }) : text} />
        </p>
      ))}
      {world.goal.outcome === 'running' && getYear(world).isInReview && <Outlook world={world} />}
    </SectionCard>
  );
}
