import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NlbCluster, NlbHost, World } from '#domain';
import { findLearnedHost, isSwitchFlooded, type NlbPlug, nlbMacAddress, nlbPlugs } from '#domain/selectors';
import { Button, Icon, RadioGroup, TabPages } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { PropertyGroup } from '../shared/property-list.tsx';
import { type CommandRunner, useCommands } from '../shared/use-commands.tsx';
import { getRouterArpEntry } from './router-arp.ts';
import '../shared/windows-consoles.css';

interface PageProps {
  readonly world: World;
  readonly nlb: NlbCluster;
  readonly commands: CommandRunner;
}

/** The management page of the switch and the router in front of an NLB cluster (J-2, J-3, J-7, J-10). */
export function SwitchAndRouter({ session, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const commands = useCommands(session);
  const { nlb } = world;
  return (
    <div className="c-console k-sheet">
      <div className="k-tabs">
        {nlb === undefined ? (
          <p>{t('lan.none')}</p>
        ) : (
          <TabPages
            label={t('lan.tabs')}
            tabs={[
              { id: 'ports', label: t('lan.ports'), content: <PortsPage {...{ world, nlb, commands }} /> },
              { id: 'arp', label: t('lan.arp'), content: <ArpPage nlb={nlb} commands={commands} /> },
            ]}
          />
        )}
      </div>
    </div>
  );
}

function StatusLine({ isHealthy, text }: { readonly isHealthy: boolean; readonly text: string }): ReactNode {
  return (
    <div className="k-warnings" role="status">
      <Icon name={isHealthy ? 'ok' : 'event-warning'} />
      <p>{text}</p>
    </div>
  );
}

function PortsPage({ world, nlb, commands }: PageProps): ReactNode {
  const { t } = useTranslation(['consoles-nlb', 'ui']);
  const saved = world.surroundings.nlbPlug ?? 'vlan';
  const [edited, setEdited] = useState<NlbPlug | null>(null);
  const into = edited ?? saved;
  const isFlooded = isSwitchFlooded(world);
  const getName = (node: NlbHost['node']): string => world.entities.node[node]?.name ?? '';
  const hosts = nlb.hosts.map(({ node }) => getName(node)).join(', ');
  const learned = nlb.map.length > 1 ? findLearnedHost(world, nlb) : undefined;
  const status =
    learned === undefined
      ? t(isFlooded ? 'lan.flooding' : 'lan.notFlooding')
      : t('lan.singlePort', { node: getName(learned) });
  return (
    <div className="k-stack">
      <p>{t('lan.hosts', { nlb: nlb.name, hosts })}</p>
      <RadioGroup
        label={t('lan.connectedTo')}
        value={into}
        onChange={setEdited}
        options={nlbPlugs.map((id) => ({
          id,
          label: t(`lan.plug.${id}`),
          description: t(`lan.plugMeaning.${id}`),
        }))}
      />
      <div className="k-row">
        <Button
          keepsFocus
          isDisabled={into === saved}
          reason={t('lan.unchanged')}
          onPress={() => commands.submit({ type: 'plugNlbHosts', into }).ok && setEdited(null)}
        >
          {t('ui:button.apply')}
        </Button>
      </div>
      <StatusLine isHealthy={!isFlooded && learned === undefined} text={status} />
    </div>
  );
}

function ArpPage({ nlb, commands }: Omit<PageProps, 'world'>): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const { type, macAddress, status } = getRouterArpEntry(nlb);
  return (
    <div className="k-stack">
      <PropertyGroup
        label={t('lan.entry')}
        className="k-pairs"
        entries={[
          [t('parameters.address'), nlb.address],
          [t('lan.macAddress'), macAddress ?? t('lan.noMacAddress')],
          [t('lan.type'), t(`lan.entryType.${type}`)],
        ]}
      />
      <PropertyGroup
        label={t('lan.cluster', { nlb: nlb.name })}
        className="k-pairs"
        entries={[
          [t('lan.macAddress'), nlbMacAddress(nlb)],
          [t('lan.mode'), t(`mode.${nlb.mode}`)],
        ]}
      />
      <StatusLine isHealthy={status === 'current'} text={t(`lan.status.${status}`)} />
      <div className="k-row">
        {(['addStaticArp', 'clearArp'] as const).map((action) => (
          <Button key={action} onPress={() => commands.submit({ type: 'changeRouterArp', action })}>
            {t(`lan.${action}`)}
          </Button>
        ))}
      </div>
      <p className="k-note">{t('lan.clearNote')}</p>
    </div>
  );
}
