import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, CheckBox, FormDialog, ListBox, Select } from '#ui';
import type { ControllerRow } from './directory-access.ts';

interface DirectoryAccessPageProps {
  readonly controllers: readonly ControllerRow[];
  /** The manually configured controllers, or null for automatic discovery. */
  readonly manual: readonly string[] | null;
  readonly onChange: (manual: readonly string[] | null) => void;
}

/** The Directory Access tab, which lists the domain controllers that a server uses (O-47, O-48). */
export function DirectoryAccessPage({ controllers, manual, onChange }: DirectoryAccessPageProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const [selected, setSelected] = useState<readonly string[]>([]);
  // The selection in the Add dialog, or null if the dialog is closed.
  const [adding, setAdding] = useState<string | null>(null);
  const listed = controllers.filter(({ id }) => manual?.includes(id) ?? true);
  const unlisted = controllers.filter((row) => !listed.includes(row));
  const ids = listed.map(({ id }) => id);
  const isAutomatic = manual === null;
  return (
    <div className="k-stack">
      <ListBox
        label={t(isAutomatic ? 'directoryAccess.discovered' : 'directoryAccess.manual')}
        selectedIds={selected}
        onSelect={setSelected}
        emptyText={t('directoryAccess.empty')}
        rows={5}
        options={listed.map(({ id, fullName, state }) => ({
          id,
          label: `${fullName} – ${t(`directoryAccess.state.${state}`)}`,
        }))}
      />
      <div className="k-row">
        <Button
          isDisabled={unlisted.length === 0}
          reason={t(isAutomatic ? 'directoryAccess.isAutomatic' : 'directoryAccess.allListed')}
          keepsFocus
          onPress={() => setAdding(unlisted[0]?.id ?? null)}
        >
          {t('server.add')}
        </Button>
        <Button
          isDisabled={isAutomatic || !ids.some((id) => selected.includes(id))}
          reason={t(isAutomatic ? 'directoryAccess.isAutomatic' : 'directoryAccess.noSelection')}
          keepsFocus
          onPress={() => onChange(ids.filter((id) => !selected.includes(id)))}
        >
          {t('server.remove')}
        </Button>
      </div>
      <CheckBox isChecked={isAutomatic} onChange={(isChecked) => onChange(isChecked ? null : ids)}>
        {t('directoryAccess.automatic')}
      </CheckBox>
      <p className="k-note">
        {t(isAutomatic ? 'directoryAccess.automaticHelp' : 'directoryAccess.manualHelp')}
      </p>
      {adding === null ? null : (
        <FormDialog
          title={t('directoryAccess.addTitle')}
          width={24}
          onOk={() => {
            onChange([...ids, adding]);
            setAdding(null);
          }}
          onCancel={() => setAdding(null)}
        >
          <Select
            label={t('directoryAccess.controller')}
            options={unlisted.map(({ id, fullName }) => ({ id, label: fullName }))}
            value={adding}
            onChange={setAdding}
          />
        </FormDialog>
      )}
    </div>
  );
}
