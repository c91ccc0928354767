import { useTranslation } from 'react-i18next';
import { CodeText } from '../shell/code-text.tsx';
import type { ReferenceEntry } from './reference-entries.ts';

/** Lists events, commands, error codes or terms with their explanations. */
export function ReferenceList({
  entries,
}: {
  readonly entries: readonly Omit<ReferenceEntry, 'kind' | 'names'>[];
}) {
  const { t } = useTranslation('handbook');
  if (entries.length === 0) return null;
  return (
    <dl className="handbook-reference">
      {entries.map(({ heading, text, syntax }) => (
        <div key={heading}>
          <dt tabIndex={-1}>{heading}</dt>
          <dd>
            <CodeText text={text} />
            {syntax !== undefined && (
              <details>
                <summary>{t('syntax', { name: heading })}</summary>
                <pre>{syntax}</pre>
              </details>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}
