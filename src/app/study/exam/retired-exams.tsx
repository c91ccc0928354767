import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import './retired-exams.css';

/** Folds everything about the retired Microsoft exams under one heading. */
export function RetiredExams(props: { readonly isOpen?: boolean; readonly children: ReactNode }) {
  const { t } = useTranslation('study');
  return (
    <details className="retired-exams" open={props.isOpen}>
      <summary>
        <h2>{t('goals.retired.title')}</h2>
      </summary>
      <div>{props.children}</div>
    </details>
  );
}
