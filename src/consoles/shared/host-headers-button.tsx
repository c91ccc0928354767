import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult } from '#domain';
import { Button, FormDialog, ListBox, TextField } from '#ui';
import { getRejectionMessage } from './reason-text.ts';

export interface HostHeadersButtonProps {
  /** The EVS's network name, which is always a host header. */
  readonly networkName: string;
  /** The additional host headers. */
  readonly hostHeaders: readonly string[];
  /** Asks the engine to validate a proposed list. */
  readonly validate: (hostHeaders: string[]) => CommandResult;
  readonly onChange: (hostHeaders: string[]) => void;
}

/** The Advanced button of a Web site's property sheet, which edits its host headers (I-45, I-46). */
export function HostHeadersButton(props: HostHeadersButtonProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="k-row">
      <Button onPress={() => setOpen(true)}>{t('hostHeaders.advanced')}</Button>
      {isOpen ? <HostHeadersDialog {...props} onClose={() => setOpen(false)} /> : null}
    </div>
  );
}

function HostHeadersDialog(props: HostHeadersButtonProps & { readonly onClose: () => void }): ReactNode {
  const { networkName, validate, onChange, onClose } = props;
  const { t } = useTranslation(['consoles-esm', 'consoles-windows']);
  const [names, setNames] = useState([...props.hostHeaders]);
  // Both are indexes into `names`. The network name is at -1.
  const [selected, setSelected] = useState(-1);
  const [editing, setEditing] = useState<number | null>(null);
  const lock = { isDisabled: selected < 0, reason: t('hostHeaders.networkName') };
  const save = (index: number, name: string): string => {
    const others = [networkName, ...names.toSpliced(index, 1)];
    if (others.some((other) => other.toLowerCase() === name.toLowerCase()))
      return t('hostHeaders.duplicate', { name });
    const next = names.toSpliced(index, 1, name);
    const result = validate(next);
    if (result.ok) {
      setNames(next);
      setSelected(index);
      setEditing(null);
    }
    return getRejectionMessage(result);
  };
  const remove = () => {
    setNames(names.toSpliced(selected, 1));
    setSelected(selected - 1);
  };
  const ok = () => {
    onChange(names);
    onClose();
  };
  return (
    <>
      <FormDialog title={t('hostHeaders.title')} onOk={ok} onCancel={onClose}>
        <div className="k-stack">
          <ListBox
            label={t('hostHeaders.list')}
            options={[networkName, ...names].map((label, index) => ({ id: String(index - 1), label }))}
            selectedIds={[String(selected)]}
            onSelect={([id]) => id !== undefined && setSelected(Number(id))}
            rows={5}
          />
          <div className="k-row">
            <Button onPress={() => setEditing(names.length)}>
              {t('consoles-windows:network.advanced.add')}
            </Button>
            <Button {...lock} onPress={() => setEditing(selected)}>
              {t('consoles-windows:network.advanced.edit')}
            </Button>
            <Button {...lock} keepsFocus onPress={remove}>
              {t('consoles-windows:network.advanced.remove')}
            </Button>
          </div>
          <p className="k-note">{t('hostHeaders.note')}</p>
        </div>
      </FormDialog>
      {editing === null ? null : (
        <IdentificationDialog
          initialName={names[editing] ?? ''}
          onSave={(name) => save(editing, name)}
          onCancel={() => setEditing(null)}
        />
      )}
    </>
  );
}

function IdentificationDialog(props: {
  readonly initialName: string;
  /** Returns an error message, or an empty string if the name was saved. */
  readonly onSave: (name: string) => string;
  readonly onCancel: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const [name, setName] = useState(props.initialName);
  const [error, setError] = useState('');
  return (
    <FormDialog
      title={t('hostHeaders.identification')}
      onOk={() => setError(props.onSave(name.trim()))}
      onCancel={props.onCancel}
    >
      <TextField
        label={t('hostHeaders.name')}
        value={name}
        onChange={(next) => {
          setName(next);
          setError('');
        }}
        error={error === '' ? undefined : error}
        shouldFocus
      />
    </FormDialog>
  );
}
