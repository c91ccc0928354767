import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult } from '#domain';
import { Button, FormDialog, IpAddressField, ListBox } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import {
  addWinsServer,
  canMoveSelected,
  moveSelectedServer,
  removeSelectedServer,
  replaceSelectedServer,
  type WinsList,
} from './wins-list.ts';

export interface WinsServerEditorProps {
  readonly value: readonly string[];
  /** Asks the engine to validate a proposed server address. */
  readonly validate: (server: string) => CommandResult;
  readonly onChange: (servers: readonly string[]) => void;
}

/** Edits a connection's ordered list of WINS servers. */
export function WinsServerEditor({ value: servers, validate, onChange }: WinsServerEditorProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const [selected, setSelected] = useState<number | null>(servers.length === 0 ? null : 0);
  const [mode, setMode] = useState<'add' | 'edit' | null>(null);
  const list: WinsList = { servers, selected };
  const change = (next: WinsList) => {
    setSelected(next.selected);
    onChange(next.servers);
  };
  const reason = selected === null ? t('network.advanced.selectWins') : undefined;
  const move = (step: -1 | 1) => (
    <Button
      keepsFocus
      isDisabled={!canMoveSelected(list, step)}
      reason={reason}
      onPress={() => change(moveSelectedServer(list, step))}
    >
      <span aria-hidden="true">{step < 0 ? '▲ ' : '▼ '}</span>
      {t(step < 0 ? 'ui:dual.moveUp' : 'ui:dual.moveDown')}
    </Button>
  );
  return (
    <>
      <ListBox
        label={t('network.advanced.winsServers')}
        options={servers.map((server, index) => ({ id: String(index), label: server }))}
        selectedIds={selected === null ? [] : [String(selected)]}
        onSelect={([id]) => setSelected(id === undefined ? null : Number(id))}
        onOpen={(id) => {
          setSelected(Number(id));
          setMode('edit');
        }}
        emptyText={t('network.advanced.noWins')}
        rows={4}
      />
      <div className="k-row">
        <Button onPress={() => setMode('add')}>{t('network.advanced.add')}</Button>
        <Button isDisabled={selected === null} reason={reason} onPress={() => setMode('edit')}>
          {t('network.advanced.edit')}
        </Button>
        <Button
          keepsFocus
          isDisabled={selected === null}
          reason={reason}
          onPress={() => change(removeSelectedServer(list))}
        >
          {t('network.advanced.remove')}
        </Button>
      </div>
      <div className="k-row">
        {move(-1)}
        {move(1)}
      </div>
      {mode === null ? null : (
        <WinsServerDialog
          server={mode === 'edit' && selected !== null ? (servers[selected] ?? '') : ''}
          okText={t(mode === 'add' ? 'network.advanced.addWins' : 'ui:button.ok')}
          validate={validate}
          onOk={(server) => {
            change(mode === 'add' ? addWinsServer(list, server) : replaceSelectedServer(list, server));
            setMode(null);
          }}
          onClose={() => setMode(null)}
        />
      )}
    </>
  );
}

interface WinsServerProps {
  readonly server: string;
  readonly okText: string;
  readonly validate: (server: string) => CommandResult;
  readonly onOk: (server: string) => void;
  readonly onClose: () => void;
}

/** The dialog for adding or editing a WINS server address. */
function WinsServerDialog({ server, okText, validate, onOk, onClose }: WinsServerProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const [address, setAddress] = useState(server);
  const result = validate(address);
  // Show only WINS address errors here. The parent sheets report the others.
  const isInvalid = !result.ok && result.reason === 'wins.invalid';
  return (
    <FormDialog
      title={t('network.advanced.winsTitle')}
      width={24}
      okLabel={okText}
      blockedReason={isInvalid ? getRejectionMessage(result) : ''}
      onOk={() => onOk(address)}
      onCancel={onClose}
    >
      <IpAddressField label={t('network.advanced.winsServer')} value={address} onChange={setAddress} />
    </FormDialog>
  );
}
