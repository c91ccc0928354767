import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findNlbHostByName } from '#domain/selectors';
import { FormDialog, TextField } from '#ui';
import { resolveToComputerName } from './nlb-form.ts';

export interface NlbConnectDialogProps {
  readonly world: World;
  /** Called if the computer is an NLB host, so that its cluster can be added to the tree. */
  readonly onConnected: () => void;
  readonly onClose: () => void;
}

/** The Connect to Existing dialog, which finds an NLB cluster through one of its hosts. */
export function NlbConnectDialog({ world, onConnected, onClose }: NlbConnectDialogProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const [host, setHost] = useState('');
  const [problem, setProblem] = useState<'unknown' | 'noHost' | null>(null);
  const connect = () => {
    const node = resolveToComputerName(world, host);
    if (node === undefined) setProblem('unknown');
    else if (findNlbHostByName(world, node) === undefined) setProblem('noHost');
    else onConnected();
  };
  return (
    <FormDialog
      title={t('menu.connect').replace(/\.+$/, '')}
      okLabel={t('connect.connect')}
      blockedReason={host.trim() === '' ? t('connect.nothing') : ''}
      onOk={connect}
      onCancel={onClose}
    >
      <TextField
        label={t('connect.host')}
        value={host}
        onChange={(next) => {
          setHost(next);
          setProblem(null);
        }}
        error={problem === null ? undefined : t(`connect.${problem}`)}
        description={t('connect.existing')}
        shouldFocus
      />
    </FormDialog>
  );
}
