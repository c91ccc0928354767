import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listComputerBackups } from '#domain/selectors';
import { Select } from '#ui';
import { useRegisterHelpTopic } from '../shared/help.ts';
import { listBackupServers } from './backup-selection.ts';
import { StoreRestore, type StoreRestoreProps } from './store-restore.tsx';
import { SystemStateRestore } from './system-state-restore.tsx';

/** The Restore and Manage Media tab, which shows the backups of a virtual server or of this computer. */
export function RestoreTab(props: Omit<StoreRestoreProps, 'evs'>): ReactNode {
  const { world, computer } = props;
  const { t } = useTranslation('consoles-backup');
  const servers = listBackupServers(world, computer);
  const [source, setSource] = useState<string>(() => {
    const backedUp = servers.find(({ backups = [] }) => backups.length > 0);
    return (backedUp ?? (listComputerBackups(computer).length > 0 ? computer : (servers[0] ?? computer))).id;
  });
  const evs = servers.find(({ id }) => id === source);
  useRegisterHelpTopic(
    'backup',
    evs === undefined ? { kind: 'console', id: 'backup' } : { kind: 'databaseTask', id: 'restore' },
  );
  return (
    <div className="bk-tab">
      {servers.length === 0 ? null : (
        <div className="bk-source">
          <Select
            label={t('restore.source')}
            labelPlacement="side"
            options={[
              ...servers.map(({ id, name }) => ({ id, label: t('restore.serverSource', { server: name }) })),
              { id: computer.id, label: t('restore.computerSource', { node: computer.name }) },
            ]}
            value={evs?.id ?? computer.id}
            onChange={setSource}
          />
        </div>
      )}
      {evs === undefined ? (
        <SystemStateRestore {...props} />
      ) : (
        <StoreRestore key={evs.id} {...props} evs={evs} />
      )}
    </div>
  );
}
