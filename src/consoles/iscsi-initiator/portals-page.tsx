import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { Button, IpAddressField, ListView, TextField } from '#ui';
import { CommandDialog } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { type PortalRow, portalRows } from './initiator-model.ts';
import type { PageProps } from './page-props.ts';

/** The standard TCP port for target portals. */
const ISCSI_PORT = '3260';

/** The Target Portals tab, which lists, adds and removes the addresses used for target discovery. */
export function PortalsPage(props: PageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { computer, commands } = props;
  const [selected, setSelected] = useState<string | null>(null);
  const [adding, setAdding] = useState(false);
  const rows = portalRows(computer);
  const chosen = rows.find(({ id }) => id === selected);
  return (
    <div className="ii-page">
      <p>{t('iscsi.portalsText')}</p>
      <div className="ii-list">
        <ListView<PortalRow>
          label={t('iscsi.portals')}
          columns={[
            { id: 'address', label: t('iscsi.address'), text: ({ address }) => address, width: 180 },
            { id: 'socket', label: t('iscsi.socket'), text: () => ISCSI_PORT, width: 80 },
          ]}
          rows={rows}
          icon={() => ({ name: 'network' })}
          selectedId={selected}
          onSelect={setSelected}
        />
      </div>
      <div className="k-row">
        <Button onPress={() => setAdding(true)}>{t('iscsi.add')}</Button>
        <Button
          isDisabled={chosen === undefined}
          reason={t('iscsi.choosePortal')}
          onPress={() =>
            commands.submit({ type: 'removeTargetPortal', node: computer.name, address: selected ?? '' })
          }
        >
          {t('iscsi.remove')}
        </Button>
      </div>
      {adding ? <AddPortal {...props} onClose={() => setAdding(false)} /> : null}
    </div>
  );
}

/** The Add Target Portal dialog. It contacts the portal on OK and stays open if there is no response. */
function AddPortal({ computer, commands, onClose }: PageProps & { readonly onClose: () => void }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [address, setAddress] = useState('');
  const command: Command = { type: 'addTargetPortal', node: computer.name, address };
  const result = commands.query(command);
  // As in Windows, connection errors appear only after the user clicks OK.
  const isInvalid = !result.ok && result.reason === 'address.invalid';
  return (
    <CommandDialog
      title={t('iscsi.addTitle')}
      width={24}
      validation="onSubmit"
      problem={isInvalid ? getRejectionMessage(result) : ''}
      commands={commands}
      changes={[command]}
      onClose={onClose}
    >
      <div className="k-stack">
        <p>{t('iscsi.addText')}</p>
        <IpAddressField label={t('iscsi.address')} value={address} onChange={setAddress} />
        <TextField label={t('iscsi.socket')} value={ISCSI_PORT} isReadOnly />
      </div>
    </CommandDialog>
  );
}
