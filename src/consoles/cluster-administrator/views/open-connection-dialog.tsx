import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findNodeByName } from '#domain/selectors';
import { Button, ComboBox, FormDialog, MessageBox, Select, useRetainedState } from '#ui';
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
  const [action, setAction] = useRetainedState<Action>(
    'openConnection.action',
    world.cluster === null ? 'create' : 'open',
  );
  const [name, setName] = useRetainedState('openConnection.name', '.');
  const [problem, setProblem] = useState<ConnectionProblem | null>(null);
  const [isBrowsing, setBrowsing] = useState(false);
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
    <FormDialog
      title={title}
      width={28}
      canOk={action === 'create' || name.trim() !== ''}
      onOk={onOk}
      onCancel={onClose}
    >
      <Select
        label={t('openConnection.action')}
        value={action}
        onChange={setAction}
        options={actions.map((id) => ({ id, label: t(`openConnection.${id}`) }))}
      />
      <ComboBox
        label={t('openConnection.name')}
        value={name}
        onChange={setName}
        shouldFocus
        isDisabled={action === 'create'}
        options={listSuggestedConnectionNames(world).map((id) => ({ id, label: id }))}
        description={t('openConnection.hint')}
      />
      <div className="k-end">
        <Button isDisabled={action === 'create'} onPress={() => setBrowsing(true)}>
          {t('openConnection.browse')}
        </Button>
      </div>
      {isBrowsing ? (
        <BrowseClustersDialog
          world={world}
          node={node}
          onOk={(cluster) => {
            setName(cluster);
            setBrowsing(false);
          }}
          onClose={() => setBrowsing(false)}
        />
      ) : null}
      {problem === null ? null : (
        <MessageBox kind="error" title={title} onAnswer={() => setProblem(null)}>
          <p>{t('openConnection.failed', { name: name.trim() === '.' ? node : name.trim() })}</p>
          <p>{t(`connection.${problem}`)}</p>
        </MessageBox>
      )}
    </FormDialog>
  );
}
