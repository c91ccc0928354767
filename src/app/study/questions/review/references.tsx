import { facts } from 'virtual:facts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamQuestion } from '#exam';
import { HandbookDialog } from '../../../handbook/handbook-dialog.tsx';
import { handbookPages } from '../../../handbook/pages.ts';
import { PlainButton } from '../../../shell/controls/button.tsx';
import { OutsideForm } from './outside-form.tsx';

/** Shows the handbook page that explains an answer, and the sources that its key rests on. */
export function References({ reference }: { readonly reference: NonNullable<ExamQuestion['reference']> }) {
  const { t } = useTranslation(['practice', 'handbook']);
  const [isOpen, setOpen] = useState(false);
  const page = handbookPages.find(({ id }) => id === reference.handbook)?.id;
  const cited = reference.facts.flatMap((id) => (Object.hasOwn(facts, id) ? [{ id, ...facts[id] }] : []));
  return (
    <dl className="answer-references">
      {page !== undefined && (
        <div>
          <dt>{t('review.handbook')}</dt>
          <dd>
            <PlainButton className="answer-page" aria-haspopup="dialog" onPress={() => setOpen(true)}>
              {t(`handbook:page.${page}.title`)}
            </PlainButton>
            {isOpen && (
              <OutsideForm>
                <HandbookDialog at={page} onClose={() => setOpen(false)} />
              </OutsideForm>
            )}
          </dd>
        </div>
      )}
      {cited.length > 0 && (
        <div>
          <dt>{t('review.source')}</dt>
          <dd>
            <span lang="en">{cited[0]?.sources?.[0]}</span>
            <details>
              <summary>{t('review.facts')}</summary>
              <ul lang="en">
                {cited.map(({ id, statement, sources }) => (
                  <li key={id}>
                    {statement} <cite>{sources?.join(' · ')}</cite>
                  </li>
                ))}
              </ul>
            </details>
          </dd>
        </div>
      )}
    </dl>
  );
}
