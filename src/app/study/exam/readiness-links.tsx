import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { type Certification, readinessRoute } from '../../platform/routes/study-routes.ts';
import { Card } from '../../shell/controls/card.tsx';
import { formatCertificationLabel } from './certification-label.ts';
import './readiness-links.css';

/** A section of links to readiness pages. Renders nothing if none of them can be opened. */
export function ReadinessLinks(props: { readonly certifications: readonly Certification[] }) {
  const { t } = useTranslation('study');
  const exams = props.certifications.filter((exam) => canOpenRoute(readinessRoute(exam)));
  if (exams.length === 0) return null;
  return (
    <section className="readiness-section" aria-labelledby="readiness-links">
      <h2 id="readiness-links">{t('readiness.section')}</h2>
      <p className="app-text">{t('readiness.sectionLead')}</p>
      <ReadinessLinkList certifications={exams} />
    </section>
  );
}

export function ReadinessLinkList(props: {
  readonly certifications: readonly Certification[];
  readonly statusOf?: (certification: Certification) => ReactNode;
}) {
  const { t } = useTranslation('study');
  return (
    <ul className="readiness-links">
      {props.certifications.map((exam) => (
        <li key={exam}>
          <Card as="a" href={hrefOf(readinessRoute(exam))}>
            <strong>{formatCertificationLabel(exam)}</strong>
            <span>{t(`certifications.${exam}`)}</span>
            {props.statusOf?.(exam)}
          </Card>
        </li>
      ))}
    </ul>
  );
}
