import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { Portrait } from '../play/office/portrait.tsx';
import { CodeText } from '../shell/code-text.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { listRemarks } from './customer-reaction.ts';
import type { StoryLine } from './story-text.ts';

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
    </SectionCard>
  );
}
