import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, ExchangeVirtualServer, World } from '#domain';
import {
  defaultMonitoredServices,
  getEvsIpAddress,
  getEvsMonitoringStatus,
  isMonitoredServiceRunning,
} from '#domain/selectors';
import { Button, ListBox, TextField } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { describeExchangeVersion } from '../shared/exchange-version.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { getManualControllers, listControllerRows } from './directory-access.ts';
import { DirectoryAccessPage } from './directory-access-page.tsx';
import { useManagerFormatters } from './manager-labels.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

export interface ServerSheetProps extends ConsoleDialogProps {
  readonly evs: ExchangeVirtualServer;
  readonly world: World;
  readonly node: string;
}

/** A server's property sheet, with General, Directory Access and Monitoring tabs (E-72, O-48). */
export function ServerSheet({ evs, world, node, commands, onClose }: ServerSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const saved = { watchMta: evs.mtaUnwatched !== true, manual: getManualControllers(world, evs) };
  const { fields, change } = useDraft(saved);
  const { watchMta, manual } = fields;
  const monitoring: Command = { type: 'setMonitoring', node, server: evs.name, watchMta };
  const isMonitoringChanged = watchMta !== saved.watchMta;
  const isAccessChanged = manual?.toSorted().join() !== saved.manual?.toSorted().join();
  const access: Command = {
    type: 'setDirectoryAccess',
    node,
    server: evs.name,
    controllers: [...(manual ?? [])],
  };
  // The command would read an empty list as automatic discovery.
  const emptyProblem = manual?.length === 0 ? t('directoryAccess.needsController') : '';
  const accessProblem = isAccessChanged ? getRejectionMessage(commands.query(access)) || emptyProblem : '';
  return (
    <CommandSheet
      title={t('properties', { name: evs.name })}
      width={30}
      hasApply
      problem={accessProblem}
      commands={commands}
      changes={[...(isAccessChanged ? [access] : []), ...(isMonitoringChanged ? [monitoring] : [])]}
      onClose={onClose}
      tabs={[
        { id: 'general', label: t('general'), content: <GeneralPage evs={evs} world={world} /> },
        {
          id: 'directoryAccess',
          label: t('directoryAccess.tab'),
          content: (
            <div className="k-stack">
              <DirectoryAccessPage
                controllers={listControllerRows(world, evs)}
                manual={manual}
                onChange={(next) => change({ manual: next })}
              />
              {accessProblem === '' ? null : (
                <p className="k-validation" role="status">
                  {accessProblem}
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
              <MonitoredServiceList
                evs={evs}
                world={world}
                watchMta={watchMta}
                setWatchMta={(next) => change({ watchMta: next })}
              />
              <RejectionOrWarnings result={commands.query(monitoring)} isShown={isMonitoringChanged} />
            </div>
          ),
        },
      ]}
    />
  );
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
