import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { Button, ComboBox, Dialog, MessageBox, Select } from '#ui';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import {
  type ClusterConnectionTarget,
  type ConnectionProblem,
  connectToCluster,
  listSuggestedConnectionNames,
} from '../model/connection.ts';
import { BrowseClustersDialog } from './browse-clusters.tsx';

type Action = 'open' | 'create' | 'add';

const actions: readonly Action[] = ['open', 'create', 'add'];

/** The Open Connection to Cluster dialog, which opens a cluster, creates one or adds nodes (U-20). */
export function OpenConnectionDialog({
  node,
  world,
  onClose,
  onConnected,
  onWizard,
}: ClusterDialogProps & {
  onConnected: (connection: ClusterConnectionTarget) => void;
  onWizard: (kind: 'newCluster' | 'addNodes') => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [action, setAction] = useState<Action>(world.cluster === null ? 'create' : 'open');
  const [name, setName] = useState('.');
  const [problem, setProblem] = useState<ConnectionProblem | null>(null);
  const title = t('openConnection.title');
  const onOk = () => {
    if (action === 'create') return onWizard('newCluster');
    const from = findNodeByName(world, node);
    const attempt = from === undefined ? null : connectToCluster(world, from, name);
    if (attempt === null || !attempt.ok) return setProblem(attempt?.problem ?? 'unreachable');
    if (action === 'add') onWizard('addNodes');
    else onConnected(attempt.connection);
  };
  return (
    <Dialog
      title={title}
      width={28}
      onClose={onClose}
      onSubmit={onOk}
      buttons={
        <>
          <Button type="submit" isDefault isDisabled={action !== 'create' && name.trim() === ''}>
            {t('button.ok')}
          </Button>
          <Button onPress={onClose}>{t('button.cancel')}</Button>
        </>
      }
    >
      <Select
        label={t('openConnection.action')}
        value={action}
        onChange={(id) => setAction(actions.find((each) => each === id) ?? 'open')}
        options={actions.map((id) => ({ id, label: t(`openConnection.${id}`) }))}
      />
      <ClusterName
        world={world}
        node={node}
        name={name}
        isDisabled={action === 'create'}
        onChange={setName}
      />
      {problem === null ? null : (
        <MessageBox kind="error" title={title} onAnswer={() => setProblem(null)}>
          <p>{t('openConnection.failed', { name: name.trim() === '.' ? node : name.trim() })}</p>
          <p>{t(`connection.${problem}`)}</p>
        </MessageBox>
      )}
    </Dialog>
  );
}

/** The input for a cluster or node name, with a Browse button. */
function ClusterName(props: {
  readonly world: World;
  readonly node: string;
  readonly name: string;
  readonly isDisabled: boolean;
  readonly onChange: (name: string) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [isBrowsing, setBrowsing] = useState(false);
  const { world, node, name, isDisabled, onChange } = props;
  return (
    <>
      <ComboBox
        label={t('openConnection.name')}
        value={name}
        onChange={onChange}
        isDisabled={isDisabled}
        options={listSuggestedConnectionNames(world).map((id) => ({ id, label: id }))}
        description={t('openConnection.hint')}
      />
      <div className="k-end">
        <Button isDisabled={isDisabled} onPress={() => setBrowsing(true)}>
          {t('openConnection.browse')}
        </Button>
      </div>
      {isBrowsing ? (
        <BrowseClustersDialog
          world={world}
          node={node}
          onOk={(cluster) => {
            onChange(cluster);
            setBrowsing(false);
          }}
          onClose={() => setBrowsing(false)}
        />
      ) : null}
    </>
  );
}
