import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DesignScores } from '#domain';
import type { CompiledLevel } from '#levels';
import { ActionButton } from '../../shell/controls/button.tsx';
import { formatDesignScores } from '../../shell/design-scores-text.ts';
import { beatsReference } from './design-verdict.ts';
import { LazyReportDialog } from './print-report-button.tsx';
import { useDesignTest } from './use-design-test.ts';
import type { Reference } from './use-references.ts';

interface Props {
  readonly level: CompiledLevel;
  /** The scores of the submitted design. */
  readonly scores: DesignScores;
  readonly canOpen: boolean;
}

/** Lists the reference designs, marks those that the submitted design beats, and opens their design reports. */
export function ReferenceList({
  references,
  ...props
}: Props & { readonly references: readonly Reference[] }) {
  return (
    <ul className="design-references">
      {references.map((reference) => (
        <ReferenceItem key={reference.id} reference={reference} {...props} />
      ))}
    </ul>
  );
}

function ReferenceItem({ level, scores, canOpen, reference }: Props & { readonly reference: Reference }) {
  const { t } = useTranslation('design-results');
  const { shortLabel: letter, label, design } = reference;
  const [isOpen, setOpen] = useState(false);
  // Only scores are stored, so the report can need another test.
  const test = useDesignTest(level, isOpen ? design : null);
  const open = () => (test?.status === 'failed' ? test.restart() : setOpen(true));
  return (
    <li>
      <p>
        <strong>
          {letter}: {label}
        </strong>{' '}
        {reference.scores && formatDesignScores(reference.scores)}{' '}
        {reference.scores && beatsReference(scores, reference.scores) && <em>{t('references.beaten')}</em>}{' '}
        <span role="status">
          {test?.status === 'running' && t('building')}
          {test?.status === 'failed' && t('references.failed')}
        </span>
      </p>
      {canOpen && (
        <ActionButton size="small" onPress={open}>
          {t('references.open', { letter })}
        </ActionButton>
      )}
      {test?.status === 'finished' && (
        <LazyReportDialog
          level={level}
          design={design}
          test={test}
          title={t('references.reportTitle', { letter, label })}
          onClose={() => setOpen(false)}
        />
      )}
    </li>
  );
}
