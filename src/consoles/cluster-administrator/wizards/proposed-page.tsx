import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import {
  builtInResourceTypeNames,
  detectNetworks,
  isBuiltInResourceType,
  resolveQuorumChoice,
  resourceTypeSpecs,
  suitableQuorumDisks,
} from '#domain/selectors';
import { Button, FormDialog, Select } from '#ui';
import { formatSharedDiskLabel } from '../views/disk-label.ts';
import type { ClusterAdminTranslator } from '../views/texts.ts';
import { resourceTypeLabel } from '../views/texts.ts';
import { LogDialog } from './analysis-page.tsx';

export interface ProposedConfigurationPageProps {
  readonly world: World;
  readonly nodes: readonly string[];
  readonly cluster: string;
  readonly domain: string;
  /** The cluster IP address. Empty when adding nodes to an existing cluster. */
  readonly address: string;
  readonly account: string;
  readonly quorumDisk: string;
  readonly minimum?: boolean;
  /** Called when the user selects a quorum. If omitted, the quorum and its button are hidden. */
  readonly onQuorum?: (choice: string) => void;
  readonly log: readonly string[];
}

/** The Proposed Cluster Configuration page, which summarizes the settings before they are applied. */
export function ProposedConfigurationPage(props: ProposedConfigurationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [shown, setShown] = useState<'log' | 'quorum' | null>(null);
  const { world, nodes, onQuorum } = props;
  const quorum = resolveQuorumChoice(world, props);
  const facts = [
    [t('field.clusterName'), `${props.cluster} (${props.domain})`],
    [t('field.nodes'), nodes.join(', ')],
    ...(props.address === '' ? [] : [[t('field.ipAddress'), props.address]]),
    [t('field.serviceAccount'), props.account],
    ...(onQuorum ? [[t('field.quorum'), quorumText(t, quorum)]] : []),
  ] as const;
  return (
    <>
      <dl className="wizard-facts c-sunken" tabIndex={0}>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
        <div>
          <dt>{t('field.networks')}</dt>
          <dd>
            <ul className="wizard-plain-list">
              {detectNetworks(world, nodes).map((network) => (
                <li key={network.name}>
                  {t('proposed.network', {
                    name: network.name,
                    subnet: network.subnet,
                    mask: network.mask,
                    role: t(`role.${network.role}`),
                  })}
                </li>
              ))}
            </ul>
          </dd>
        </div>
      </dl>
      <div className="wizard-buttons">
        <Button onPress={() => setShown('log')}>{t('button.viewLog')}</Button>
        {onQuorum ? <Button onPress={() => setShown('quorum')}>{t('button.quorum')}</Button> : null}
      </div>
      {shown === 'log' ? <LogDialog lines={props.log} onClose={() => setShown(null)} /> : null}
      {shown === 'quorum' && onQuorum ? (
        <QuorumDialog
          world={world}
          nodes={nodes}
          chosen={quorum}
          onChoose={(choice) => {
            onQuorum(choice);
            setShown(null);
          }}
          onClose={() => setShown(null)}
        />
      ) : null}
    </>
  );
}

const disklessQuorumTypes = builtInResourceTypeNames.filter(
  (type) => (resourceTypeSpecs[type].quorum ?? 'disk') !== 'disk',
);

/** The choice is a drive letter, or the name of a type that needs no shared disk. */
function quorumText(t: ClusterAdminTranslator, choice: string): string {
  return isBuiltInResourceType(choice) ? resourceTypeLabel(choice) : t('quorum.disk', { letter: choice });
}

function QuorumDialog({
  world,
  nodes,
  chosen,
  onChoose,
  onClose,
}: {
  world: World;
  nodes: readonly string[];
  chosen: string;
  onChoose: (choice: string) => void;
  onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [choice, setChoice] = useState(chosen);
  const disks = suitableQuorumDisks(world, nodes).flatMap((disk) =>
    disk.volume === null || disk.volume.letter === '' ? [] : [{ disk, volume: disk.volume }],
  );
  return (
    <FormDialog title={t('quorum.title')} onOk={() => onChoose(choice)} onCancel={onClose}>
      <Select
        label={t('quorum.choose')}
        value={choice}
        onChange={setChoice}
        options={[
          ...disks.map(({ disk, volume }) => ({
            id: volume.letter,
            label: formatSharedDiskLabel(t, world, disk, volume),
          })),
          ...disklessQuorumTypes.map((id) => ({ id, label: quorumText(t, id) })),
        ]}
      />
    </FormDialog>
  );
}
