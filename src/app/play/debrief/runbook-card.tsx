import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';

/** Offers a finished run's steps as a file. */
export function RunbookCard({ session }: { readonly session: Session }) {
  const { t } = useTranslation('report');
  const { title } = useCompiledLevelTitle(session.level);
  const save = async () =>
    (await import('../print/export-report.ts')).exportReport(
      session,
      { title },
      `${session.level.id}-runbook`,
    );
  return (
    <Card as="section" className="debrief-card" aria-labelledby="runbook">
      <h2 id="runbook">{t('runbook.title')}</h2>
      <p className="app-text">{t('export.runbookHint')}</p>
      <div className="app-row">
        <ActionButton onPress={() => void save()}>{t('export.runbook')}</ActionButton>
      </div>
    </Card>
  );
}
