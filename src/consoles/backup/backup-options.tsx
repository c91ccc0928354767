import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult } from '#domain';
import { storeBackupTypes } from '#domain/selectors';
import { CheckTree, Select, type TreeNode } from '#ui';
import type { BackupDraft } from './backup-selection.ts';
import { DestinationFields } from './destination-fields.tsx';

export interface BackupOptionsProps {
  readonly nodes: readonly TreeNode[];
  readonly draft: BackupDraft;
  readonly onChange: (draft: BackupDraft) => void;
  /** Whether the tree contains stores. The backup type does not apply to the System State. */
  readonly hasStores: boolean;
  readonly result: CommandResult;
}

/** The selection tree, backup type and destination of a backup that runs now or on a schedule. */
export function BackupOptions({ nodes, draft, onChange, hasStores, result }: BackupOptionsProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  return (
    <div className="bk-options">
      <div className="bk-selection">
        <p>{t('backupTab.what')}</p>
        <CheckTree
          label={t('backupTab.what')}
          nodes={nodes}
          checkedIds={draft.checkedIds}
          onChange={(checkedIds) => onChange({ ...draft, checkedIds })}
          mixedText={t('selection.mixed')}
        />
      </div>
      <div className="k-stack">
        {hasStores ? (
          <Select
            label={t('type.label')}
            options={storeBackupTypes.map((id) => ({ id, label: t(`type.${id}`) }))}
            value={draft.backupType}
            description={t(`type.${draft.backupType}Hint`)}
            onChange={(backupType) => onChange({ ...draft, backupType })}
          />
        ) : null}
        <DestinationFields
          destination={draft.destination}
          onChange={(destination) => onChange({ ...draft, destination })}
          result={result}
        />
      </div>
    </div>
  );
}
