import { useTranslation } from 'react-i18next';
import { BilingualTextField, joinParagraphs, splitParagraphs } from './bilingual-text-field.tsx';
import type { DraftLevelText } from './draft.ts';
import { EditorSection } from './section.tsx';

/** Edits the texts that the trainee reads before and after a run. */
export function LevelTextsSection() {
  const { t } = useTranslation('editor');
  return (
    <EditorSection id="story" title={t('story.title')}>
      <BilingualTextField label={t('story.name')} path={['title']} read={({ title }) => title ?? ''} />
      <BilingualTextField
        label={t('story.summary')}
        path={['summary']}
        read={({ summary }) => summary ?? ''}
      />
      <BilingualTextField
        label={t('story.briefing')}
        path={['briefing']}
        read={({ briefing }) => joinParagraphs(briefing)}
        write={splitParagraphs}
        lines={6}
        hint={t('story.paragraphs')}
      />
      <BilingualTextField
        label={t('story.plan')}
        path={['plan']}
        read={planText}
        write={parsePlan}
        lines={3}
        hint={t('story.planHint')}
      />
      <BilingualTextField
        label={t('story.lessons')}
        path={['lessons']}
        read={({ lessons }) => joinParagraphs(lessons)}
        write={splitParagraphs}
        lines={4}
        hint={t('story.paragraphs')}
      />
    </EditorSection>
  );
}

const planText = ({ plan }: DraftLevelText): string =>
  (plan ?? []).map(({ label, value }) => `${label}: ${value}`).join('\n');

function parsePlan(typed: string): NonNullable<DraftLevelText['plan']> {
  const lines = typed.split('\n').filter((line) => line.trim() !== '');
  return lines.map((line) => {
    const [label = '', ...value] = line.split(':');
    return { label: label.trim(), value: value.join(':').trim() };
  });
}
