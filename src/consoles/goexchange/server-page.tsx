import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { MaintenanceRun, World } from '#domain';
import {
  hasDesignatedServer,
  ignoredServers,
  licenceOf,
  maintenanceEnd,
  runningMaintenance,
} from '#domain/selectors';
import { GroupBox, Icon, ProgressBar } from '#ui';
import { type FactLines, FactList } from '../shared/facts.tsx';
import { silence } from './menus.ts';
import { answers, type Server } from './servers.ts';
import { clockText, resultText, stateText, type Words } from './words.ts';

function factsOf(world: World, server: Server, t: Words): FactLines {
  const { computer } = server;
  const licence = licenceOf(world, computer);
  const evs = computer.goexchange?.evs ?? '';
  const ignored = ignoredServers(world, computer);
  return [
    [t('column.server'), computer.name],
    [t('column.state'), stateText(world, server, t)],
    [
      t('server.licence'),
      licence === undefined ? resultText('noLicence') : t('licence.mailboxes', { count: licence.mailboxes }),
    ],
    ...(licence?.runs === undefined ? [] : [[t('server.runsLeft'), String(licence.runs)] as const]),
    [t('server.designated'), hasDesignatedServer(world, computer) ? evs : t('server.away', { evs })],
    ...(ignored.length === 0 ? [] : [[t('server.ignored'), ignored.join(', ')] as const]),
  ];
}

/**
 * Shows a server's license, the virtual servers that it ignores (X-5) and the progress of its running job.
 */
export function ServerPage({ world, server }: { readonly world: World; readonly server: Server }): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  if (!answers(server)) return <p className="k-hint">{silence(server, t)}</p>;
  const run = runningMaintenance(server.computer);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll
    <section className="gx-page" tabIndex={0} aria-label={t('server.page', { node: server.id })}>
      <FactList className="gx-facts" facts={factsOf(world, server, t)} />
      {run === undefined ? null : <Progress world={world} run={run} />}
    </section>
  );
}

function Progress({ world, run }: { readonly world: World; readonly run: MaintenanceRun }): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const end = maintenanceEnd(run);
  const place = run.phases.findIndex(({ phase }) => phase === run.phase);
  return (
    <GroupBox label={`${run.job}: ${t(`script.${run.script}`)}`}>
      <ProgressBar
        label={t('server.left', { time: clockText(world, end) })}
        value={(world.now - run.startedAt) / (end - run.startedAt)}
      />
      <ol className="gx-phases">
        {run.phases.map(({ phase, endsAt }, index) => (
          <li key={phase} aria-current={index === place ? 'step' : undefined}>
            <span>{index > place ? null : <Icon name={index < place ? 'ok' : 'play'} />}</span>
            <span>{t(`phase.${phase}`)}</span>
            <span>{t('server.until', { time: clockText(world, endsAt) })}</span>
          </li>
        ))}
      </ol>
    </GroupBox>
  );
}
