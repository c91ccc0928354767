import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, ExchangeVirtualServer, World } from '#domain';
import {
  defaultMonitoredServices,
  getEvsIpAddress,
  getEvsMonitoringStatus,
  isMonitoredServiceRunning,
} from '#domain/selectors';
import { Button, ListBox, PropertySheet, TextField } from '#ui';
import { describeExchangeVersion } from '../shared/exchange-version.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { getManualControllers, listControllerRows } from './directory-access.ts';
import { DirectoryAccessPage } from './directory-access-page.tsx';
import { useManagerFormatters } from './manager-labels.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

export interface ServerSheetProps {
  readonly evs: ExchangeVirtualServer;
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** A server's property sheet, with General, Directory Access and Monitoring tabs (E-72, O-48). */
export function ServerSheet({ evs, world, node, commands, onClose }: ServerSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const [watchMta, setWatchMta] = useState(evs.mtaUnwatched !== true);
  const isChanged = watchMta !== (evs.mtaUnwatched !== true);
  const command: CommandOf<'setMonitoring'> = { type: 'setMonitoring', node, server: evs.name, watchMta };
  const verdict = commands.query(command);
  const access = useDirectoryAccess({ evs, world, node, commands });
  const problem = access.problem || (isChanged ? getRejectionMessage(verdict) : '');
  const apply = () => problem === '' && access.apply() && (!isChanged || commands.submit(command).ok);
  return (
    <PropertySheet
      title={t('properties', { name: evs.name })}
      width={30}
      onOk={() => apply() && onClose()}
      onCancel={onClose}
      onApply={apply}
      canApply={isChanged || access.isChanged}
      canOk={problem === ''}
      blockedReason={problem}
      tabs={[
        { id: 'general', label: t('general'), content: <GeneralPage evs={evs} world={world} /> },
        {
          id: 'directoryAccess',
          label: t('directoryAccess.tab'),
          content: (
            <div className="k-stack">
              <DirectoryAccessPage
                controllers={listControllerRows(world, evs)}
                manual={access.manual}
                onChange={access.setManual}
              />
              {access.problem === '' ? null : (
                <p className="k-verdict" role="status">
                  {access.problem}
                </p>
              )}
            </div>
          ),
        },
        {
          id: 'monitoring',
          label: t('server.monitoring'),
          content: (
            <div className="k-stack">
              <MonitoredServiceList evs={evs} world={world} watchMta={watchMta} setWatchMta={setWatchMta} />
              <RejectionOrWarnings verdict={verdict} isShown={isChanged} />
            </div>
          ),
        },
      ]}
    />
  );
}

/** Holds the entries on the Directory Access tab until they are applied. */
function useDirectoryAccess({ evs, world, node, commands }: Omit<ServerSheetProps, 'onClose'>) {
  const { t } = useTranslation('consoles-esm');
  const current = getManualControllers(world, evs);
  const [manual, setManual] = useState(current);
  const isChanged = manual?.toSorted().join() !== current?.toSorted().join();
  const command: CommandOf<'setDirectoryAccess'> = {
    type: 'setDirectoryAccess',
    node,
    server: evs.name,
    controllers: [...(manual ?? [])],
  };
  // The command would read an empty list as automatic discovery.
  const emptyProblem = manual?.length === 0 ? t('directoryAccess.needsController') : '';
  const problem = isChanged ? getRejectionMessage(commands.query(command)) || emptyProblem : '';
  return { manual, setManual, isChanged, problem, apply: () => !isChanged || commands.submit(command).ok };
}

function GeneralPage({ evs, world }: Pick<ServerSheetProps, 'evs' | 'world'>): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const texts = useManagerFormatters();
  const lines = [
    [t('server.name'), evs.name],
    [t('column.version'), describeExchangeVersion(evs)],
    [t('column.state'), texts.serverState(getEvsMonitoringStatus(world, evs).state)],
    [t('column.address'), getEvsIpAddress(world, evs)],
    [t('server.adminGroup'), evs.administrativeGroup],
    [t('server.routingGroup'), evs.routingGroup],
    [t('server.dataDirectory'), evs.dataDirectory],
  ] as const;
  return (
    <div className="k-stack">
      {lines.map(([label, value]) => (
        <TextField key={label} label={label} labelPlacement="side" value={value} isReadOnly />
      ))}
    </div>
  );
}

interface MonitoredServiceListProps extends Pick<ServerSheetProps, 'evs' | 'world'> {
  readonly watchMta: boolean;
  readonly setWatchMta: (watch: boolean) => void;
}

/**
 * Lists the monitored services and their states. Only the MTA can be removed, because additional virtual
 * servers do not have one.
 */
function MonitoredServiceList({ evs, world, watchMta, setWatchMta }: MonitoredServiceListProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const texts = useManagerFormatters();
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const listed = defaultMonitoredServices.filter((service) => service !== 'mta' || watchMta);
  const isMta = chosen.includes('mta') && watchMta;
  return (
    <>
      <ListBox
        label={t('server.watched')}
        selectedIds={chosen}
        onSelect={setChosen}
        options={listed.map((service) => ({
          id: service,
          label: t('server.watchedLine', {
            service: texts.service(service),
            state: t(isMonitoredServiceRunning(world, evs, service) ? 'server.running' : 'server.stopped'),
          }),
        }))}
      />
      <div className="k-row">
        <Button isDisabled={watchMta} reason={t('server.allThere')} onPress={() => setWatchMta(true)}>
          {t('server.add')}
        </Button>
        <Button isDisabled={!isMta} reason={t('server.onlyMta')} onPress={() => setWatchMta(false)}>
          {t('server.remove')}
        </Button>
      </div>
    </>
  );
}
