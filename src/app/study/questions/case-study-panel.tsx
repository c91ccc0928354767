import { useTranslation } from 'react-i18next';
import type { CaseStudyText } from '#exam';
import './question.css';

interface CaseStudyPanelProps {
  readonly story: CaseStudyText;
  readonly isOpen: boolean;
  /** Whether the parts are sections of the page, directly below its main heading. */
  readonly hasHeadings?: boolean;
}

/** A collapsible panel with a case study's background text. */
export function CaseStudyPanel({ story, isOpen, hasHeadings = false }: CaseStudyPanelProps) {
  const { t } = useTranslation('practice');
  const Heading = hasHeadings ? 'h2' : 'strong';
  return (
    <details className="question-story" open={isOpen}>
      <summary>{t('story', { title: story.title })}</summary>
      <div>
        {story.parts.map(({ heading, lines }) => (
          <section key={heading}>
            <Heading>{heading}</Heading>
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
