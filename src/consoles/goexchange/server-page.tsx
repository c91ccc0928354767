import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { MaintenanceRun, World } from '#domain';
import {
  findActiveMaintenanceRun,
  findNodeLicense,
  hostsDesignatedEvs,
  listIgnoredEvsNames,
  maintenanceEndTime,
} from '#domain/selectors';
import { GroupBox, Icon, ProgressBar } from '#ui';
import { type LabelValuePairs, PropertyList } from '../shared/property-list.tsx';
import {
  formatMaintenanceRunStatus,
  formatServerState,
  formatTimeOfDay,
  type GoExchangeTranslator,
} from './formatters.ts';
import { getAgentUnavailableReason } from './menus.ts';
import { isAgentAvailable, type ManagedServer } from './servers.ts';

function listServerProperties(world: World, server: ManagedServer, t: GoExchangeTranslator): LabelValuePairs {
  const { computer } = server;
  const license = findNodeLicense(world, computer);
  const evs = computer.goexchange?.evs ?? '';
  const ignored = listIgnoredEvsNames(world, computer);
  return [
    [t('column.server'), computer.name],
    [t('column.state'), formatServerState(world, server, t)],
    [
      t('server.licence'),
      license === undefined
        ? formatMaintenanceRunStatus('noLicence')
        : t('licence.mailboxes', { count: license.mailboxes }),
    ],
    ...(license?.runs === undefined ? [] : [[t('server.runsLeft'), String(license.runs)] as const]),
    [t('server.designated'), hostsDesignatedEvs(world, computer) ? evs : t('server.away', { evs })],
    ...(ignored.length === 0 ? [] : [[t('server.ignored'), ignored.join(', ')] as const]),
  ];
}

/**
 * Shows a server's state, its license, the virtual servers that GOexchange maintains or ignores on it (X-5),
 * and the progress of its running job.
 */
export function ServerPage({
  world,
  server,
}: {
  readonly world: World;
  readonly server: ManagedServer;
}): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  if (!isAgentAvailable(server)) return <p className="k-hint">{getAgentUnavailableReason(server, t)}</p>;
  const run = findActiveMaintenanceRun(server.computer);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll
    <section className="gx-page" tabIndex={0} aria-label={t('server.page', { node: server.id })}>
      <PropertyList className="gx-facts" entries={listServerProperties(world, server, t)} />
      {run === undefined ? null : <Progress world={world} run={run} />}
    </section>
  );
}

function Progress({ world, run }: { readonly world: World; readonly run: MaintenanceRun }): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const end = maintenanceEndTime(run);
  const currentIndex = run.phases.findIndex(({ phase }) => phase === run.phase);
  return (
    <GroupBox label={`${run.job}: ${t(`script.${run.script}`)}`}>
      <ProgressBar
        label={t('server.left', { time: formatTimeOfDay(world, end) })}
        value={(world.now - run.startedAt) / (end - run.startedAt)}
      />
      <ol className="gx-phases">
        {run.phases.map(({ phase, endsAt }, index) => (
          <li key={phase} aria-current={index === currentIndex ? 'step' : undefined}>
            <span>{index > currentIndex ? null : <Icon name={index < currentIndex ? 'ok' : 'play'} />}</span>
            <span>{t(`phase.${phase}`)}</span>
            <span>{t('server.until', { time: formatTimeOfDay(world, endsAt) })}</span>
          </li>
        ))}
      </ol>
    </GroupBox>
  );
}
