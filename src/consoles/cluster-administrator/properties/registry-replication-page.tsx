import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, FormDialog, ListBox, TextField } from '#ui';
import { upsertRegistryKey } from '../model/resource-draft.ts';

export interface RegistryReplicationPageProps {
  readonly value: readonly string[];
  readonly onChange: (keys: readonly string[]) => void;
}

/**
 * Edits the registry keys that are replicated with a Generic Application or Generic Service resource.
 */
export function RegistryReplicationPage({ value: keys, onChange }: RegistryReplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [selected, setSelected] = useState<string | null>(null);
  /** The key being edited. Empty when adding a key, and null when the dialog is closed. */
  const [edited, setEdited] = useState<string | null>(null);
  const chosen = selected !== null && keys.includes(selected) ? selected : null;
  const missing = chosen === null ? t('properties.selectKey') : undefined;
  const saveKey = (key: string) => {
    onChange(upsertRegistryKey(keys, edited ?? '', key));
    setEdited(null);
  };
  return (
    <>
      <ListBox
        label={t('field.rootKeys')}
        options={keys.map((key) => ({ id: key, label: key }))}
        selectedIds={chosen === null ? [] : [chosen]}
        onSelect={([id]) => setSelected(id ?? null)}
        onOpen={setEdited}
        emptyText={t('properties.noKeys')}
      />
      <div className="wizard-row">
        <Button onPress={() => setEdited('')}>{t('button.addKey')}</Button>
        <Button isDisabled={chosen === null} reason={missing} onPress={() => setEdited(chosen)}>
          {t('button.modify')}
        </Button>
        <Button
          keepsFocus
          isDisabled={chosen === null}
          reason={missing}
          onPress={() => onChange(keys.filter((key) => key !== chosen))}
        >
          {t('button.remove')}
        </Button>
      </div>
      {edited === null ? null : (
        <RootKeyDialog before={edited} onOk={saveKey} onClose={() => setEdited(null)} />
      )}
    </>
  );
}

function RootKeyDialog(props: {
  before: string;
  onOk: (key: string) => void;
  onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [key, setKey] = useState(props.before);
  return (
    <FormDialog
      title={t('properties.rootKey')}
      width={28}
      onOk={() => props.onOk(key.trim())}
      onCancel={props.onClose}
    >
      <TextField
        label={t('field.rootKey')}
        value={key}
        onChange={setKey}
        description={t('properties.rootKeyHint')}
        shouldFocus
      />
    </FormDialog>
  );
}
