import { useTranslation } from 'react-i18next';
import type { DraftText } from './draft.ts';
import { Section } from './section.tsx';
import { paragraphsOf, TextsField, typedOf } from './texts-field.tsx';

/** Edits the texts that the trainee reads before and after a run. */
export function Story() {
  const { t } = useTranslation('editor');
  return (
    <Section id="story" title={t('story.title')}>
      <TextsField label={t('story.name')} path={['title']} read={({ title }) => title ?? ''} />
      <TextsField label={t('story.summary')} path={['summary']} read={({ summary }) => summary ?? ''} />
      <TextsField
        label={t('story.briefing')}
        path={['briefing']}
        read={({ briefing }) => typedOf(briefing)}
        write={paragraphsOf}
        lines={6}
        hint={t('story.paragraphs')}
      />
      <TextsField
        label={t('story.plan')}
        path={['plan']}
        read={planText}
        write={planOf}
        lines={3}
        hint={t('story.planHint')}
      />
      <TextsField
        label={t('story.lessons')}
        path={['lessons']}
        read={({ lessons }) => typedOf(lessons)}
        write={paragraphsOf}
        lines={4}
        hint={t('story.paragraphs')}
      />
    </Section>
  );
}

const planText = ({ plan }: DraftText): string =>
  (plan ?? []).map(({ label, value }) => `${label}: ${value}`).join('\n');

function planOf(typed: string): NonNullable<DraftText['plan']> {
  const lines = typed.split('\n').filter((line) => line.trim() !== '');
  return lines.map((line) => {
    const [label = '', ...value] = line.split(':');
    return { label: label.trim(), value: value.join(':').trim() };
  });
}
