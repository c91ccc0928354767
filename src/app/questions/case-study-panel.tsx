import { useTranslation } from 'react-i18next';
import type { CaseStudyText } from '#exam';

/** A collapsible panel with a case study's background text. */
export function CaseStudyPanel({
  story,
  isOpen,
}: {
  readonly story: CaseStudyText;
  readonly isOpen: boolean;
}) {
  const { t } = useTranslation('practice');
  return (
    <details className="question-story" open={isOpen}>
      <summary>{t('story', { title: story.title })}</summary>
      <div>
        {story.parts.map(({ heading, lines }) => (
          <section key={heading}>
            <strong>{heading}</strong>
            <ul>
              {lines.map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </details>
  );
}
