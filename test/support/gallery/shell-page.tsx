import { type ReactNode, useState } from 'react';
import { t } from '#i18n';
import { SectionCard } from '../../../src/app/shell/controls/card.tsx';
import { SegmentedControl } from '../../../src/app/shell/controls/segmented-control.tsx';

/** Shows a sample of the shell's controls. */
export function ShellPage(_: { variant: string }): ReactNode {
  const [pace, setPace] = useState<'pause' | '1' | '10' | '60'>('1');
  return (
    <main style={{ padding: '1rem', display: 'grid', gap: '1rem', maxInlineSize: '56rem' }}>
      <h1 style={{ margin: 0 }}>{t('common:product')}</h1>
      <div style={{ display: 'flex', flexWrap: 'wrap', gap: '1.25rem', alignItems: 'end' }}>
        <SegmentedControl
          label="Speed"
          value={pace}
          onChange={setPace}
          segments={[
            { id: 'pause', label: 'Pause', content: '❚❚' },
            { id: '1', label: '1×' },
            { id: '10', label: '10×' },
            { id: '60', label: '60×' },
          ]}
        />
      </div>

      <SectionCard title="Reception">“Outlook says it is trying to connect.”</SectionCard>
    </main>
  );
}
